package io.massifdb.kvapi;

/// Where a query resumes: at `key`, with its versions at or below `newest`.
public record ChangePosition(Key key, Timestamp newest) {}
