package io.massifdb.sqlfrontend.tree;

/// The statement DO.
public record AnonymousBlock(String language, String code) {}
