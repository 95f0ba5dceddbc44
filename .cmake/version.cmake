# Writes the one source that knows the commit; see app/common/version.h. The file changes only if the commit
# does. Run as: cmake -DSOURCE=FOLDER -DVERSION=NUMBER -DOUTPUT=FILE -P version.cmake

cmake_minimum_required(VERSION 4.4)

# With --git-dir, git does not mistake a repository around the sources for ours.
execute_process(COMMAND git "--git-dir=${SOURCE}/.git" rev-parse --verify --short=7 HEAD
                RESULT_VARIABLE status OUTPUT_VARIABLE commit
                OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(status EQUAL 0)
    string(APPEND VERSION " (${commit})")
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" @ONLY CONTENT [[
namespace lightcone {
const char* versionWithCommit() { return "@VERSION@"; }
}
]])
