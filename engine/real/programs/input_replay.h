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

/// Brings new programs to an earlier moment of a run: sends them the same messages in the same
/// order, and compares what they write with what their predecessors wrote. The trace is the old
/// one, whatever they write.
class InputReplay
{
public:
    /// Repeats the first `length` inputs on a host that has had none.
    InputReplay(ProgramHost& host, std::shared_ptr<const RecordedInputs> tape, std::size_t length,
                Duration startTimeout)
        : m_host(&host)
        , m_tape(std::move(tape))
        , m_length(length)
        , m_startTimeout(startTimeout)
    {
    }

    /// Goes on for about that time. Returns true at the end; an error if the moment cannot be
    /// reached.
    Result<bool> advance(Duration slice);

    [[nodiscard]] std::size_t percent() const { return m_next * 100 / m_length; }

    /// The first difference and how many followed, in a sentence; empty if there was none.
    [[nodiscard]] std::string differences() const;

private:
    struct OutputLine
    {
        std::string line;
        Message message; ///< empty if the line is none
        bool overtaken = false; ///< a later line has been matched
    };

    /// What one process has written.
    struct Output
    {
        EventId start{};
        std::deque<OutputLine> lines{}; ///< without a match so far
        std::size_t bytes = 0; ///< of these
        std::deque<std::string> notes{}; ///< the newest ones
        std::int64_t newNotes = 0; ///< how many more than its predecessor
        bool spoke = false;
        bool missed = false; ///< it has left out a line, so it gets no more extra time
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
    Duration m_lag{}; ///< behind the first run
    std::map<NodeId, Output> m_outputs;
    std::vector<RunInput> m_remarks; ///< the first differences
    std::uint64_t m_differences = 0;
};

} // namespace lightcone::real::programs
