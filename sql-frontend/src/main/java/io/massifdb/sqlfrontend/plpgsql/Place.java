package io.massifdb.sqlfrontend.plpgsql;

import java.util.List;

/// A variable, or a field of one at any depth.
public record Place(int slot, List<String> fields) {}
