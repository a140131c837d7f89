package io.paddock.server.doctor.report;

/**
 * One problem, with its remedy.
 *
 * @param subject the file, key, server or znode that has the problem
 */
record Finding(Severity severity, Check check, String subject, String message, String remedy) {}
