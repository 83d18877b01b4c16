package io.massifdb.cluster.job;

/** What a resumable job does. Records hold the constant's name. */
public enum JobKind {
  BACKUP,
  RESTORE
}
