/* The compiler's unnamed helpers, a few bytes each, cannot be in the list of hot symbols. Left between functions that
   are never called, each would have the kernel map 64 KiB. */
SECTIONS { .text.unnamed : { *(.text..L*) } } INSERT BEFORE .text;
