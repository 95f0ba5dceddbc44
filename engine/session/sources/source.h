#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/session/playback/playback.h"
#include "engine/session/session.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lightcone::session {

class Source;
using SourcePtr = std::unique_ptr<Source>;

/// The user's answers, by the question's index in Plan::lines.
using Answers = std::map<std::size_t, std::string>;

/// A rest that only a command ends.
constexpr Duration untilWoken = std::chrono::hours(24);

/// Returns true when a state is no longer needed.
using IsStale = std::function<bool()>;

/// How long a session works before it looks for commands.
constexpr Duration sliceTime = std::chrono::milliseconds(8);

/// A line that the user has entered.
struct UserAct
{
    std::string line;
    std::string name; ///< from SourceView::read()
};

/// A source at one moment. It never changes and does not refer to its source, so other threads read
/// it while the run goes on.
struct SourceView
{
    trace::TracePtr trace{};
    std::shared_ptr<const trace::StateSource> states{}; ///< nullptr if unknown
    EventId last{}; ///< the newest event that is shown
    Instant now{};
    scenario::parser::PlanPtr plan{}; ///< nullptr if the simulator does not know its protocol
    Answers answers{};
    std::vector<LiveNode> nodes{};

    SourceView() = default;
    SourceView(const SourceView&) = delete;
    SourceView& operator=(const SourceView&) = delete;
    virtual ~SourceView() = default;

    [[nodiscard]] virtual bool hasEvent(EventId event) const { return event <= last; }

    /// The state after an event that it has; nullptr if it is unknown or no longer needed. Only
    /// the state worker calls it.
    [[nodiscard]] virtual StatePtr stateAt(EventId, const IsStale&) const;

    /// The line in its usual spelling. The error says why it is no act for this source.
    [[nodiscard]] virtual Result<std::string> normalizeAct(std::string_view line) const;

    /// See Session. Only the view of the current branch is asked.
    [[nodiscard]] virtual std::optional<std::string> whyNot(std::string_view line) const = 0;

    [[nodiscard]] virtual Result<std::string> scenario() const = 0;
    [[nodiscard]] virtual Result<void> save(const std::string& path, const Progress&) const;

    /// A source that runs another scenario beside this one; nullptr if there can be none.
    [[nodiscard]] virtual SourcePtr createSibling(const std::string& /*scenario*/) const;

protected:
    /// scenario: the one that replays the run, if it is not the trace's.
    [[nodiscard]] Result<void> write(const std::string& path, const Progress&,
                                     std::optional<std::string> scenario) const;
};

using SourceViewPtr = std::shared_ptr<const SourceView>;

/// Where the events of one branch come from. Only the session's thread calls it. The defaults are
/// those of a source that does nothing, so a source overrides what its Abilities promise.
class Source
{
public:
    /// Why the playback stops from outside.
    enum class HaltReason : std::uint8_t { Pause, Manual, OtherBranch };

    struct Fork
    {
        SourcePtr source;
        EventId at{}; ///< the last event that it shares with its parent
    };

    /// What has happened since the session asked last.
    struct Update
    {
        std::optional<std::string> problem{}; ///< replaces Snapshot::problem
        bool acted = false; ///< an act was done
    };

    struct BackgroundResult
    {
        Duration idleTime = untilWoken; ///< how long nothing more is due
        bool renumbered = false; ///< older events were dropped, and the others have new numbers
    };

    explicit Source(Abilities can)
        : m_abilities(can)
    {
    }
    Source(const Source&) = delete;
    Source& operator=(const Source&) = delete;
    virtual ~Source() = default;

    [[nodiscard]] const Abilities& abilities() const { return m_abilities; }

    /// The end of the branch, as it is shown.
    [[nodiscard]] virtual EventId last() const = 0;
    [[nodiscard]] virtual Instant now() const = 0;

    // Advancing

    /// Comes before each start, act and fork, and may take long. Returns a source of the same run
    /// that takes its place for these; nullptr if it needs none. The error says why the run cannot
    /// go on.
    virtual Result<SourcePtr> prepare(const Progress&) { return SourcePtr(); }

    /// The playback has a new goal.
    virtual void start(Playback&) { }

    /// Does a little of what is due on the current branch, also while the playback is stopped.
    /// Returns how long nothing more is due.
    virtual Duration advance(Playback&) { return untilWoken; }

    /// Does what cannot wait, whichever branch is current.
    virtual BackgroundResult doBackgroundWork(bool /*hasForks*/) { return {}; }

    /// The playback is about to be stopped.
    virtual void halt(const Playback&, HaltReason) { }

    /// The session's thread is about to end.
    virtual void close() { }

    // Acts and forks

    /// Executes a line at the end, now or as soon as it can. The result is news.
    virtual void act(const UserAct&, Playback&) { }

    /// Why a fork at that event cannot begin with this line, in one sentence.
    [[nodiscard]] virtual std::optional<std::string> whyNotAt(const UserAct&, EventId) const
    {
        return std::nullopt;
    }

    /// A source that goes on from that event. The names are those of its branch and of this one.
    [[nodiscard]] virtual Result<Fork> fork(EventId, const std::string& name,
                                            const std::string& parent) const;

    /// How many acts can be undone.
    [[nodiscard]] virtual std::size_t undoableActCount() const { return 0; }

    /// A source that ends before the last of them.
    [[nodiscard]] virtual SourcePtr beforeLastAct() const { return nullptr; }

    // Lessons

    /// Whether a scenario has no lines left.
    [[nodiscard]] virtual bool isOver() const { return false; }
    [[nodiscard]] virtual bool hasOpenQuestion() const { return false; }

    /// Closes the open question.
    virtual void answer(const std::string& /*choice*/) { }

    /// Leaves the rest of the scenario out, with its open question.
    virtual void skipRemainingLines() { }

    /// Runs the scenario to its last line, past its questions. The error says why it has stopped
    /// earlier.
    virtual Result<void> runToEnd(const Progress&) { return {}; }

    // Showing

    /// playback: nullptr unless the branch is the current one.
    [[nodiscard]] virtual SourceViewPtr view(const Playback* playback) = 0;

    /// Adds what a snapshot says about the current branch: checks, lessons and the like. Corrects
    /// what the playback cannot know.
    virtual void fillSnapshot(Snapshot&) const = 0;

    /// The last view is out of date.
    void invalidate() { m_outdated = true; }
    bool takeOutdated() { return std::exchange(m_outdated, false); }
    Update takeUpdate() { return std::exchange(m_update, {}); }

protected:
    Update& pendingUpdate()
    {
        invalidate();
        return m_update;
    }

private:
    Abilities m_abilities;
    Update m_update;
    bool m_outdated = true;
};

} // namespace lightcone::session
