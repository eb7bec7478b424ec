package org.quorate.postgres.core.proof;

/**
 * How far a replay of a copy's WAL can get, by the checksums of its records.
 *
 * @param end      that of the last whole record
 * @param reach    the same with the part of the next record that may be there. A position beyond it shows a loss
 * @param stranded the commits behind the record at which the replay ends
 * @param holed    whether whole records follow in the same segment, which no older copy of that file would have
 */
public record WalScan(long end, long reach, Commits stranded, boolean holed) {}
