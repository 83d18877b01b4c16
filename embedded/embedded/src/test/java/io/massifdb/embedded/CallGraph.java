package io.massifdb.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the classes that some entry points may use, by rapid type analysis: a virtual call reaches
/// the methods of each class that reachable code instantiates. The JDK is not read; it may call
/// whatever overrides a method of its own. Classes have their internal names, with slashes.
final class CallGraph {
  /// Calcite calls the methods of these types by reflection.
  private static final Set<String> REFLECTIVE =
      Set.of(
          "org/apache/calcite/rel/metadata/MetadataHandler",
          "org/apache/calcite/util/ReflectiveVisitor");

  /// @param methods by name and descriptor
  /// @param ancestors the type itself, its superclasses, and then its interfaces
  private record Type(
      String name, boolean ofJdk, Map<String, MethodModel> methods, Set<String> ancestors) {}

  private record Method(Type owner, String signature, Method caller) {
    @Override
    public String toString() {
      return owner.name() + "." + signature.substring(0, signature.indexOf('('));
    }
  }

  private final Predicate<String> neverRuns;
  private final Map<String, Optional<Type>> types = new HashMap<>();
  private final Map<String, Method> users = new LinkedHashMap<>();
  private final Map<String, Set<String>> usesOfClass = new HashMap<>();
  private final Set<String> reached = new HashSet<>();
  private final Set<String> initialised = new HashSet<>();
  private final Set<String> instantiated = new HashSet<>();
  private final Map<String, List<Type>> instancesOf = new HashMap<>();
  private final Map<String, Map<String, Method>> virtualCalls = new HashMap<>();
  private final Deque<Method> pending = new ArrayDeque<>();

  /// @param neverRuns is asked about each method, as `org/example/Owner.name`
  CallGraph(Predicate<String> neverRuns) {
    this.neverRuns = neverRuns;
  }

  /// Makes every method of the class an entry point.
  void enter(String name) {
    Type type = use(name, null).orElseThrow();
    instantiate(name, null);
    type.methods().keySet().forEach(signature -> reach(type, signature, null));
  }

  /// Returns the classes outside the JDK that reachable code names, present or not.
  Set<String> usedClasses() {
    while (!pending.isEmpty()) {
      Method method = pending.remove();
      method
          .owner()
          .methods()
          .get(method.signature())
          .code()
          .ifPresent(code -> code.forEach(element -> follow(element, method)));
    }
    return users.keySet();
  }

  boolean isMissing(String name) {
    return type(name).isEmpty();
  }

  /// Returns the classes outside a package whose reachable code names a class in it.
  List<String> usersOf(String folder) {
    return usesOfClass.entrySet().stream()
        .filter(it -> !it.getKey().startsWith(folder))
        .filter(it -> it.getValue().stream().anyMatch(used -> used.startsWith(folder)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Returns one chain of calls that leads to the class, the last call first.
  String wayTo(String name) {
    StringBuilder way = new StringBuilder(name);
    for (Method method = users.get(name); method != null; method = method.caller()) {
      way.append("\n    from ").append(method);
    }
    return way.toString();
  }

  private void follow(CodeElement element, Method from) {
    switch (element) {
      case InvokeInstruction it ->
          call(
              it.method(),
              it.opcode() == Opcode.INVOKEVIRTUAL || it.opcode() == Opcode.INVOKEINTERFACE,
              from);
      case InvokeDynamicInstruction it -> {
        // A lambda is an instance of its interface.
        if (it.typeSymbol().returnType().isClassOrInterface()) {
          String result = it.typeSymbol().returnType().descriptorString();
          instantiate(result.substring(1, result.length() - 1), from);
        }
        it.invokedynamic().bootstrap().arguments().forEach(each -> load(each, from));
      }
      case LoadConstantInstruction it -> load(it.constantEntry(), from);
      case FieldInstruction it when it.opcode() == Opcode.GETFIELD -> load(it.owner(), from);
      case FieldInstruction it -> initialise(it.owner().asInternalName(), from);
      case NewObjectInstruction it -> instantiate(it.className().asInternalName(), from);
      case TypeCheckInstruction it -> load(it.type(), from);
      case NewReferenceArrayInstruction it -> load(it.componentType(), from);
      case NewMultiArrayInstruction it -> load(it.arrayType(), from);
      case ExceptionCatch it -> it.catchType().ifPresent(caught -> load(caught, from));
      default -> {}
    }
  }

  private void load(LoadableConstantEntry constant, Method from) {
    if (constant instanceof ClassEntry type) {
      // Reflection on an enum initialises it.
      use(type.asInternalName(), from)
          .filter(it -> it.ancestors().contains("java/lang/Enum"))
          .ifPresent(it -> initialise(it.name(), from));
    } else if (constant instanceof MethodHandleEntry handle) {
      int kind = handle.kind();
      if (kind == MethodHandleInfo.REF_newInvokeSpecial) {
        instantiate(handle.reference().owner().asInternalName(), from);
      }
      call(
          handle.reference(),
          kind == MethodHandleInfo.REF_invokeVirtual
              || kind == MethodHandleInfo.REF_invokeInterface,
          from);
    }
  }

  private void call(MemberRefEntry target, boolean virtual, Method from) {
    String owner = target.owner().asInternalName();
    String signature = target.name().stringValue() + target.type().stringValue();
    Type type = use(owner, from).orElse(null);
    if (type == null) {
      return;
    }
    MethodModel declared = type.methods().get(signature);
    if (!virtual || (declared != null && declared.flags().has(AccessFlag.PRIVATE))) {
      initialise(owner, from);
      dispatch(type, signature, from);
    } else if (virtualCalls
            .computeIfAbsent(owner, _ -> new HashMap<>())
            .putIfAbsent(signature, from)
        == null) {
      instancesOf.getOrDefault(owner, List.of()).forEach(it -> dispatch(it, signature, from));
    }
  }

  /// Reaches the nearest method of a superclass, or else those of all interfaces.
  private void dispatch(Type receiver, String signature, Method from) {
    for (String name : receiver.ancestors()) {
      Type ancestor = type(name).orElse(null);
      MethodModel method = ancestor == null ? null : ancestor.methods().get(signature);
      if (method != null && !method.flags().has(AccessFlag.ABSTRACT)) {
        reach(ancestor, signature, from);
        if (!method.parent().orElseThrow().flags().has(AccessFlag.INTERFACE)) {
          return;
        }
      }
    }
  }

  private void instantiate(String name, Method from) {
    Type type = use(name, from).orElse(null);
    if (type == null || type.ofJdk() || !instantiated.add(name)) {
      return;
    }
    initialise(name, from);
    for (String ancestor : type.ancestors()) {
      instancesOf.computeIfAbsent(ancestor, _ -> new ArrayList<>()).add(type);
      virtualCalls
          .getOrDefault(ancestor, Map.of())
          .forEach((signature, caller) -> dispatch(type, signature, caller));
      type(ancestor)
          .filter(it -> it.ofJdk() || it.ancestors().stream().anyMatch(REFLECTIVE::contains))
          .ifPresent(it -> it.methods().keySet().forEach(each -> dispatch(type, each, from)));
    }
  }

  private void initialise(String name, Method from) {
    Set<String> ancestors = use(name, from).map(Type::ancestors).orElse(Set.of());
    if (initialised.add(name)) {
      for (String ancestor : ancestors) {
        use(ancestor, from).ifPresent(type -> reach(type, "<clinit>()V", from));
      }
    }
  }

  private void reach(Type owner, String signature, Method from) {
    if (!owner.ofJdk()
        && owner.methods().containsKey(signature)
        && reached.add(owner.name() + "." + signature)) {
      Method method = new Method(owner, signature, from);
      if (!neverRuns.test(method.toString())) {
        pending.add(method);
      }
    }
  }

  private Optional<Type> use(String name, Method from) {
    if (name.startsWith("[")) {
      return name.endsWith(";")
          ? use(name.substring(name.indexOf('L') + 1, name.length() - 1), from)
          : Optional.empty();
    }
    Optional<Type> type = type(name);
    if (!type.map(Type::ofJdk).orElse(false)) {
      if (!users.containsKey(name)) {
        users.put(name, from);
      }
      if (from != null) {
        usesOfClass.computeIfAbsent(from.owner().name(), _ -> new HashSet<>()).add(name);
      }
    }
    return type;
  }

  private Optional<Type> type(String name) {
    Optional<Type> type = types.get(name);
    if (type == null) {
      type = read(name);
      types.put(name, type);
    }
    return type;
  }

  private Optional<Type> read(String name) {
    var file = ClassLoader.getSystemResource(name + ".class");
    if (file == null) {
      return Optional.empty();
    }
    ClassModel model;
    try (InputStream in = file.openStream()) {
      model = ClassFile.of(ClassFile.DebugElementsOption.DROP_DEBUG).parse(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, MethodModel> methods = new HashMap<>();
    for (MethodModel method : model.methods()) {
      methods.put(method.methodName().stringValue() + method.methodType().stringValue(), method);
    }
    Set<String> ancestors = new LinkedHashSet<>(List.of(name));
    List<ClassEntry> parents = new ArrayList<>(model.superclass().stream().toList());
    parents.addAll(model.interfaces());
    for (ClassEntry entry : parents) {
      String parent = entry.asInternalName();
      ancestors.addAll(type(parent).map(Type::ancestors).orElse(Set.of(parent)));
    }
    return Optional.of(new Type(name, file.getProtocol().equals("jrt"), methods, ancestors));
  }
}
