package io.massifdb.expression.inverted;

/// What an operator class makes of the values that an index holds.
public interface IndexScheme {}
