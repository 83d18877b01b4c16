/// Tests of the metrics, the alert rules and the dashboard against a real Prometheus.
package io.massifdb.distribution.monitoring;
