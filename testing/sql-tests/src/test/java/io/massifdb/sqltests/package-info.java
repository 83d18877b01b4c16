/// Tests that send SQL to a cluster in their own process, with one package for each subject.
///
/// [io.massifdb.sqltests.TestCluster] starts the cluster. The few tests that also use
/// package-private classes lie in the package of those classes.
package io.massifdb.sqltests;
