/// What a range runs beside its data: a [ScanProgram] filters, projects and aggregates rows, and a
/// [WriteProgram] updates one.
@NullMarked
package io.massifdb.expression.program;

import org.jspecify.annotations.NullMarked;
