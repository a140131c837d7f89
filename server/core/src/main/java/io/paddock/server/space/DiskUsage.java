package io.paddock.server.space;

/**
 * The disk space of one server at one moment. Both volumes are equal if the directories are on one file system.
 *
 * @param data the file system of dataDir
 * @param log the file system of dataLogDir
 */
public record DiskUsage(Volume data, Volume log) {

    public static final DiskUsage UNKNOWN = new DiskUsage(Volume.UNKNOWN, Volume.UNKNOWN);

    /**
     * One file system.
     *
     * @param freeBytes the space available to this process
     * @param totalBytes 0 if the size is unknown; the other values are then meaningless
     * @param reserveBytes growth is refused below this much free space; 0 if the reserve is disabled
     * @param low whether the server warns about this file system, which it does before the level changes
     */
    public record Volume(long freeBytes, long totalBytes, long reserveBytes, boolean low, DiskLevel level) {

        public static final Volume UNKNOWN = new Volume(0, 0, 0, false, DiskLevel.NORMAL);
    }

    /** Returns the worse of the two volumes' levels. */
    public DiskLevel level() {
        return log.level.isWorseThan(data.level) ? log.level : data.level;
    }
}
