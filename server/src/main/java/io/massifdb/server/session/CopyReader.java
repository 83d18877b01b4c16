package io.massifdb.server.session;

/** Makes rows of the bytes of COPY FROM STDIN, in one of its formats. */
sealed interface CopyReader permits CopyRecords, BinaryCopy {
  /** The next bytes, which may end anywhere. */
  void feed(byte[] bytes);

  /** No more will come; 22P04 when that is too early. */
  void finish();
}
