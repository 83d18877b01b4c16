/// The cluster settings in the system range: [io.massifdb.cluster.settings.StoredSettings].
@NullMarked
package io.massifdb.cluster.settings;

import org.jspecify.annotations.NullMarked;
