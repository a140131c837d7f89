package io.paddock.server.storage.io;

/**
 * The process cannot go on with what is on disk, or with the disk. The message is written for the operator: what, where,
 * why, and what to do.
 */
public abstract sealed class StorageProblem extends RuntimeException
        permits DamagedData, StorageFailure, UnusableDirectory {

    StorageProblem(String message, Throwable cause) {
        super(message, cause);
    }
}
