#pragma once

// Returns the Git commit of the sources, with "-dirty" if they differ from it; or "unknown".
const char *_Nonnull martlet_commit(void);
