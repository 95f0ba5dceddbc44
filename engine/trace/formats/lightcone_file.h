#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

namespace lightcone::trace::formats {

/// The readable part of an opened file.
struct LoadedTrace
{
    std::shared_ptr<Trace> trace;
    std::shared_ptr<const StateSource> states; ///< nullptr when the file has none
    std::optional<std::uint64_t> hash{}; ///< traceHash() of the run when it was saved
    std::optional<std::string> damage{}; ///< what was lost, in one sentence
};

/// Opens a .lightcone file. A damaged file is read up to the first damage. Payloads and states are
/// unpacked on access. Returns an error only if nothing can be shown.
Result<LoadedTrace> openLightcone(const std::string& path, const Progress& = {});

/// Like openLightcone(), but reads a file's bytes from memory. `name` is used in error messages.
Result<LoadedTrace> readLightcone(Bytes file, const std::string& name, const Progress& = {});

/// Sets the creator, such as "import", for all .lightcone files that this process writes. A
/// subcommand reads the creator to recognise its own earlier output. Saving a loaded trace does not
/// keep the earlier creator. `name` must be a string literal.
void setCreator(const char* name);

/// The information that a file list shows, without reading the whole file.
struct FileSummary
{
    RunInfo about;
    std::optional<std::uint64_t> events; ///< nullopt if the file was not completed
    std::string creator{}; ///< see setCreator(); empty if the writer set none
};
Result<FileSummary> readSummary(const std::string& path);

/// Writes a .lightcone file while a run continues. Report the state changes of an event before
/// calling advance() with a later event. Memory use does not grow with the run.
class LightconeWriter
{
public:
    LightconeWriter(std::ostream&, const Trace&);

    /// Writes the given RunInfo instead of the trace's own.
    LightconeWriter(std::ostream&, const Trace&, const RunInfo&);
    ~LightconeWriter();
    LightconeWriter(const LightconeWriter&) = delete;
    LightconeWriter& operator=(const LightconeWriter&) = delete;

    [[nodiscard]] StateRecorder& states();

    /// Writes the events up to `last`, except for the last few, which stay buffered until more
    /// arrive.
    void advance(EventId last);

    /// Writes all events up to `last`. Their states are written later, when the States block is
    /// full.
    void flush(EventId last);

    /// Writes all events up to `last` with their states and lanes, so that the file is complete up
    /// to `last` even if finish() is never called. Each call repeats the whole state, so use this
    /// only for small states.
    void checkpoint(EventId last);

    /// Writes the remaining data and completes the file. Returns an error if the stream has failed.
    Result<void> finish(EventId last);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

struct SaveOptions
{
    const StateSource* states = nullptr;
    /// The scenario that replays the run, if it differs from the trace's scenario.
    std::optional<std::string> scenario{};
    Progress progress{};
};

/// Writes the events 1 … last.
Result<void> saveLightcone(std::ostream&, const Trace&, EventId last, const SaveOptions& = {});

/// Writes the events 1 … last to a file, which appears at `path` only when it is complete.
Result<void> saveLightcone(const std::string& path, const Trace&, EventId last,
                           const SaveOptions& = {});

} // namespace lightcone::trace::formats
