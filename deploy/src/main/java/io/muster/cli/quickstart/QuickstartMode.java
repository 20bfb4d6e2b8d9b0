package io.muster.cli.quickstart;

/**
 * What the command's options mean for the processes that it starts.
 *
 * @param keepsData whether the directory outlives the quickstart
 * @param demo whether the word-count application runs
 */
record QuickstartMode(boolean keepsData, boolean demo) {}
