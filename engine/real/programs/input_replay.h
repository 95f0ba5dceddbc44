#pragma once

#include "engine/real/programs/host.h"

#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// Brings new processes to an earlier moment of a run. Sends them the same messages in the same
/// order, and compares their output with the output of the original processes. The trace stays the
/// original one, whatever the new processes write.
class InputReplay
{
public:
    /// Replays the first `length` inputs on a host that has had no input yet.
    InputReplay(ProgramHost& host, std::shared_ptr<const RecordedInputs> tape, std::size_t length,
                Duration startTimeout)
        : m_host(&host)
        , m_tape(std::move(tape))
        , m_length(length)
        , m_startTimeout(startTimeout)
    {
    }

    /// Continues the replay for about `slice`. Returns true when the replay is complete, and an
    /// error if the moment cannot be reached.
    Result<bool> advance(Duration slice);

    [[nodiscard]] std::size_t percent() const { return m_next * 100 / m_length; }

    /// Returns a sentence that describes the first difference and counts the later ones. The result
    /// is empty if there was no difference.
    [[nodiscard]] std::string differences() const;

private:
    struct OutputLine
    {
        std::string line;
        Message message; ///< empty if the line is not a message
        bool overtaken = false; ///< true if a later line has been matched
    };

    /// What one process has written.
    struct Output
    {
        EventId start{};
        std::deque<OutputLine> lines{}; ///< the lines that have not been matched yet
        std::size_t bytes = 0; ///< the total size of `lines`
        std::deque<std::string> notes{}; ///< the newest lines on stderr
        /// How many more notes the process has written than the original.
        std::int64_t newNotes = 0;
        bool spoke = false;
        /// True if the process has omitted a line, so it gets no more extra time.
        bool missed = false;
    };

    Output& outputOf(NodeId);
    Result<void> collectOutput();
    bool compare(const RunInput&);
    void recordDifference(NodeId, EventId, const std::string& how);
    bool awaitsNotes();
    void finish();
    [[nodiscard]] Duration elapsed() const;

    ProgramHost* m_host;
    std::shared_ptr<const RecordedInputs> m_tape;
    std::size_t m_length;
    Duration m_startTimeout;
    std::size_t m_next = 0;
    std::chrono::steady_clock::time_point m_begin = std::chrono::steady_clock::now();
    std::optional<Duration> m_notesUntil;
    Duration m_lag{}; ///< how far the replay lags behind the original run
    std::map<NodeId, Output> m_outputs;
    std::vector<RunInput> m_remarks; ///< the first differences
    std::uint64_t m_differences = 0;
};

} // namespace lightcone::real::programs
