package io.massifdb.simulation.bugs;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Puts one bug at a time into the running product and takes it out again. Hardly a class is
/// changed, so everything else stays compiled and a hunt costs what a campaign costs.
public final class Planting {
  private final Instrumentation instrumentation;

  public Planting(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  public void plant(PlantedBug bug) {
    redefine(bug, mutated(bug));
  }

  public void remove(PlantedBug bug) {
    Map<String, byte[]> originals = new TreeMap<>();
    bug.mutations()
        .forEach(mutation -> originals.put(mutation.owner(), original(mutation.owner())));
    redefine(bug, originals);
  }

  private void redefine(PlantedBug bug, Map<String, byte[]> classes) {
    try {
      List<ClassDefinition> definitions = new ArrayList<>();
      for (Map.Entry<String, byte[]> each : classes.entrySet()) {
        definitions.add(new ClassDefinition(Class.forName(each.getKey()), each.getValue()));
      }
      instrumentation.redefineClasses(definitions.toArray(ClassDefinition[]::new));
    } catch (ClassNotFoundException | UnmodifiableClassException e) {
      throw new IllegalStateException(bug + " cannot be planted", e);
    }
  }

  /// The bytes of the classes that the bug changes, changed; throws when there is nothing to
  /// change.
  static Map<String, byte[]> mutated(PlantedBug bug) {
    Map<String, byte[]> classes = new TreeMap<>();
    for (Mutation mutation : bug.mutations()) {
      Mutator mutator = new Mutator(mutation, Planting.class.getClassLoader());
      byte[] before = classes.getOrDefault(mutation.owner(), original(mutation.owner()));
      classes.put(mutation.owner(), mutator.mutate(before));
    }
    return classes;
  }

  private static byte[] original(String owner) {
    String file = "/" + owner.replace('.', '/') + ".class";
    try (InputStream stream = Planting.class.getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException("no class " + owner);
      }
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new IllegalStateException(file, e);
    }
  }
}
