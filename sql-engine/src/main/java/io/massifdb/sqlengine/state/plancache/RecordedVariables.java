package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.name.CatalogCollations.Found;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.Variables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Records what a routine's variable names resolved to when a statement was planned. The plan
/// outlives that call, so it must not retain the call's values.
public final class RecordedVariables implements Variables {
  private final Map<List<String>, Found> found = new HashMap<>();
  private final Map<String, StoredRows> relations = new HashMap<>();
  private final Precedence precedence;
  private final boolean allowsInlining;
  private final boolean areOfStoredBody;
  private Variables live;

  public RecordedVariables(Variables live) {
    this.live = live;
    this.precedence = live.precedence();
    this.allowsInlining = live.allowsInlining();
    this.areOfStoredBody = live.areOfStoredBody();
  }

  public void endRecording() {
    live = NONE;
  }

  @Override
  public @Nullable Found find(List<String> name) {
    return found.computeIfAbsent(name, live::find);
  }

  @Override
  public @Nullable StoredRows relation(String name) {
    return relations.computeIfAbsent(name, live::relation);
  }

  @Override
  public Precedence precedence() {
    return precedence;
  }

  @Override
  public boolean allowsInlining() {
    return allowsInlining;
  }

  @Override
  public boolean areOfStoredBody() {
    return areOfStoredBody;
  }
}
