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

/// Opens a .lightcone file up to its first damage. Payloads and states are unpacked on access. The
/// error says why nothing can be shown.
Result<LoadedTrace> openLightcone(const std::string& path, const Progress& = {});

/// The same for a file's bytes; `name` is for errors.
Result<LoadedTrace> readLightcone(Bytes file, const std::string& name, const Progress& = {});

/// The information that a file list shows, without reading the whole file.
struct FileSummary
{
    RunInfo about;
    std::optional<std::uint64_t> events; ///< unknown if the file was not completed
};
Result<FileSummary> readSummary(const std::string& path);

/// Writes a .lightcone file while a run continues. Changes of states at an event must be reported
/// before advance() passes a later one. Memory does not grow with the run.
class LightconeWriter
{
public:
    LightconeWriter(std::ostream&, const Trace&);

    /// Writes a description that differs from the trace's own.
    LightconeWriter(std::ostream&, const Trace&, const RunInfo&);
    ~LightconeWriter();
    LightconeWriter(const LightconeWriter&) = delete;
    LightconeWriter& operator=(const LightconeWriter&) = delete;

    [[nodiscard]] StateRecorder& states();

    /// Writes the events up to that one, except for the last few, which wait for more.
    void advance(EventId last);

    /// Writes all events up to that one. Their states follow when their block is full.
    void flush(EventId last);

    /// Writes all events up to that one with their states and lanes, so that a file that is never
    /// finished lacks nothing up to there. Each call repeats the whole state, so it suits small
    /// ones.
    void checkpoint(EventId last);

    /// Writes the rest and completes the file. The error is the stream's.
    Result<void> finish(EventId last);

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

struct SaveOptions
{
    const StateSource* states = nullptr;
    std::optional<std::string> scenario{}; ///< the scenario that replays the run, if it is not the
                                           ///< trace's
    Progress progress{};
};

/// Writes the events 1 … last.
Result<void> saveLightcone(std::ostream&, const Trace&, EventId last, const SaveOptions& = {});

/// The same for a file, which appears under its name only when complete.
Result<void> saveLightcone(const std::string& path, const Trace&, EventId last,
                           const SaveOptions& = {});

} // namespace lightcone::trace::formats
