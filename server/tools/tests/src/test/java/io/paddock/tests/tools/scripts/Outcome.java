package io.paddock.tests.tools.scripts;

/** What a command printed and how it ended. */
public record Outcome(int exitCode, String out, String err) {}
