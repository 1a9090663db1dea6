#pragma once

// Returns the Git commit of the sources, with "-dirty" if they differ from it; or "unknown".
const char *_Nonnull martlet_commit(void);

/// Returns 1 in a program that `make dist` has linked, and else 0.
int martlet_is_released(void);
