// This target declares nothing. It takes effect by being linked into the test program.
