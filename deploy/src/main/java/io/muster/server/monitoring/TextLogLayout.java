package io.muster.server.monitoring;

import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.muster.support.Printable;

/**
 * Writes the pattern as one line, and below it the stack trace. Messages, values and exceptions may quote clients, so none of them can
 * break a line or act on a terminal.
 */
public final class TextLogLayout extends PatternLayout {
    @Override
    public void setPattern(String pattern) {
        super.setPattern(pattern + "%nopex");
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder text = new StringBuilder(Printable.line(super.doLayout(event))).append(System.lineSeparator());
        if (event.getThrowableProxy() != null) {
            append(text, "", event.getThrowableProxy());
        }
        return text.toString();
    }

    private static void append(StringBuilder text, String label, IThrowableProxy thrown) {
        text.append(label)
                .append(Printable.line(thrown.getClassName() + ": " + thrown.getMessage()))
                .append(System.lineSeparator());
        ThrowableProxyUtil.subjoinSTEPArray(text, 1, thrown);
        for (IThrowableProxy suppressed : thrown.getSuppressed()) {
            append(text, "Suppressed: ", suppressed);
        }
        if (thrown.getCause() != null) {
            append(text, "Caused by: ", thrown.getCause());
        }
    }
}
