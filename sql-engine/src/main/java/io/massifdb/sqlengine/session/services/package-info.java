/// Lists what the sessions of a node share. Only wiring classes may use [SqlServices].
@NullMarked
package io.massifdb.sqlengine.session.services;

import org.jspecify.annotations.NullMarked;
