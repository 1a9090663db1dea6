#pragma once

/* Files that are mapped for reading, and what becomes of a page that can not be read: the file was cut off, or the disk
 * does not give the block back. The kernel answers with SIGBUS, which would end the process. A guarded mapping shows a
 * page without contents instead; who reads it has to find out, by a checksum or by `martlet_mapping_page_faults`. */

/* Guards the mapping of an open file, which has the size of a whole LMDB environment. Returns its number, or -errno;
 * with a negative number all that follows does nothing. */
int martlet_guard_mapping(int descriptor);

/* Forgets a mapping that is about to go. */
void martlet_release_mapping(int mapping);

/* Between these two the thread follows what pages say. One that is missing then makes the mapping untrustworthy for
 * good: `leave` returns whether it is. */
void martlet_enter_mapping(void);
int martlet_leave_mapping(int mapping);

/* How often a page was missing. What was read between two equal answers is what the file has. */
unsigned martlet_mapping_page_faults(int mapping);

/* Shows the file again where pages were missing: they may have been written since. */
void martlet_renew_mapping(int mapping);
