package io.massifdb.kvapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of the answer to a [ChangeQuery].
///
/// @param changes by ascending key, and newest first within a key; may be empty before the end
/// @param resume null at the end
public record ChangePage(List<Change> changes, @Nullable ChangePosition resume) {}
