/// The services that a store gives to its replicas: seams, ports, settings, and the tables that all
/// ranges share. Read [StoreServices] first.
@NullMarked
package io.massifdb.rangestore.services;

import org.jspecify.annotations.NullMarked;
