package io.muster.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code muster completion}. */
@Command(
        name = "completion",
        description = "Prints the script that completes commands and options in a shell.",
        footer = {
            "%nExamples, for ~/.bashrc and ~/.zshrc:",
            "  source <(muster completion bash)",
            "  source <(muster completion zsh)"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class CompletionCommand implements Runnable {
    /** picocli's script changes these options of the user's zsh, and makes compopt an alias that fails. */
    private static final String ZSH_SETUP = "(?m)^ *(setopt COMPLETE_ALIASES|alias compopt=complete)$";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
    private Shell shell;

    /** zsh runs the script of bash through its bashcompinit. */
    enum Shell {
        bash,
        zsh
    }

    @Override
    public void run() {
        String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
        PrintWriter out = spec.commandLine().getOut();
        out.print(shell == Shell.zsh ? script.replaceAll(ZSH_SETUP, "") : script);
        out.flush();
    }
}
