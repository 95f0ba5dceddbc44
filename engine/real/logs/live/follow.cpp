#include "engine/real/logs/live/follow.h"

#include "engine/real/logs/live/log_recorder.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/session/watching/watching_session.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::logs {
namespace {

constexpr const char* onlyReadsLogs = "this window only reads the logs of these nodes";

struct FollowedView final : session::SourceView
{
    std::shared_ptr<const FollowedRun> run;
    std::shared_ptr<const FollowedRun> newest; ///< has more lines than `run` during a pause

    [[nodiscard]] bool hasEvent(EventId event) const override { return event <= run->last(); }
    [[nodiscard]] Result<std::string> normalizeAct(std::string_view) const override
    {
        return fail(onlyReadsLogs);
    }
    [[nodiscard]] std::optional<std::string> whyNot(std::string_view) const override
    {
        return onlyReadsLogs;
    }
    [[nodiscard]] Result<std::string> scenario() const override
    {
        return fail("a live run cannot be reproduced, so it has no scenario");
    }

    /// Saves the newest run in full, even during a pause, because its last events record which
    /// rules were not checked.
    [[nodiscard]] Result<void> save(const std::string& path,
                                    const Progress& progress) const override
    {
        if (newest == run) {
            return run->save(path, progress);
        }
        // Add the notes to a copy of the newest run, because the user may still delete them.
        auto copy = *newest;
        copy.trace = newest->trace->fork(newest->last(), newest->trace->about());
        static_cast<void>(
            copy.copyNotesFrom(*run)); // showNewest() saves the notes on dropped lines
        return copy.save(path, progress);
    }
};

/// The session source for logs that are still growing. It keeps importing new lines, even while the
/// user pauses or looks at earlier events.
class FollowedSource final : public session::WatchingSource
{
public:
    FollowedSource(std::unique_ptr<LineSource> lines, const FollowOptions& options,
                   const std::shared_ptr<session::EventLoop>& loop)
        : WatchingSource({.changePace = false,
                          .fork = false,
                          .simulate = false,
                          .writeScenario = false,
                          .repeat = false})
        , m_options(options.import)
        , m_recorder(options)
        , m_inbox(std::move(lines), options.watch.maxEvents / 2, [loop] { loop->wake(); })
    {
    }

    [[nodiscard]] EventId last() const override { return m_head; }
    [[nodiscard]] Instant now() const override { return (*m_shown->trace)[m_head].at; }
    session::CaptureManager& captures() override { return m_recorder.captures(); }
    void close() override { m_closes = true; }

    BackgroundResult doBackgroundWork(bool /*hasForks*/) override
    {
        using namespace std::chrono_literals;
        const Duration clock = std::chrono::steady_clock::now().time_since_epoch();
        if (m_import.valid() && m_import.wait_for(0s) == std::future_status::ready) {
            takeImport();
            m_cost = clock - m_begun;
        }
        if (isFollowing() && (m_shown != newest() || m_head != m_shown->last())) {
            showNewest();
            m_head = m_shown->last();
        }
        // Schedule the next import. A new line appears after at most one period plus one import.
        const auto due = m_begun
            + (userActivity() == session::UserActivity::Away
                   ? Duration(2s)
                   : std::clamp<Duration>(4 * m_cost, 250ms, 500ms));
        const bool isFull = m_recorder.newest()->isFull;
        if (!m_import.valid() && !isFull && (clock >= due || m_inbox.needsImportNow())
            && beginImport()) {
            m_begun = clock;
        }
        m_recorder.flush(clock);
        report(m_recorder.status(), newest()->trace);
        const bool isOver = !m_import.valid() && (isFull || m_inbox.isDrained());
        if (auto logs = m_inbox.logs(); logs != m_logs || isOver != m_isOver) {
            m_logs = std::move(logs);
            m_isOver = isOver;
            invalidate();
        }
        return {m_import.valid() ? Duration(10ms) : clock < due ? due - clock : Duration(500ms)};
    }

    void start(session::Playback& playback) override
    {
        const auto& goal = playback.goal();
        m_plays = goal.kind == session::PlaybackGoal::Kind::Play;
        m_timeLeft = goal.time.value_or(Duration::max());
        m_breakpoint.reset();
        if (goal.query) {
            m_breakpoint.emplace(goal.query->text(), *m_shown, m_head);
        }
    }

    Duration advance(session::Playback& playback) override
    {
        if (!m_plays && playback.running() && (m_shown != newest() || m_head != m_shown->last())) {
            showNewest();
            m_breakpoint ? runToBreakpoint(playback) : walk(playback);
        }
        return session::untilWoken;
    }

    void halt(const session::Playback&, HaltReason why) override
    {
        m_plays = why == HaltReason::Manual;
    }

    [[nodiscard]] session::SourceViewPtr view(const session::Playback*) override
    {
        report(m_recorder.status(), newest()->trace);
        auto view = std::make_shared<FollowedView>();
        view->run = m_shown;
        view->newest = newest();
        view->trace = m_shown->trace;
        view->states = m_shown->states;
        view->last = m_head;
        view->now = now();
        view->nodes = m_logs;
        for (auto& node : view->nodes) {
            node.whyNoFaults = node.whyNoRequests = onlyReadsLogs;
        }
        return view;
    }

    void fillSnapshot(session::Snapshot& snapshot) const override
    {
        using Is = session::Status::Kind;
        snapshot.checks = m_shown->checks;
        snapshot.finished = m_isOver && m_shown == newest() && m_head == m_shown->last();
        snapshot.running = !snapshot.finished && (m_plays || snapshot.running);
        if (snapshot.running && (!m_plays || isFollowing())) {
            snapshot.status = {m_plays ? Is::Following : Is::RunningOnNodes};
        } else if (snapshot.status.kind != Is::Stopped) {
            snapshot.status = {snapshot.finished ? Is::Recorded : Is::PausedWhileRecording};
        }
    }

private:
    [[nodiscard]] const std::shared_ptr<const FollowedRun>& newest() const
    {
        return m_recorder.newest()->run;
    }

    /// Returns true if each new import should be shown at once. The shown run does not change while
    /// the user looks at earlier events.
    [[nodiscard]] bool isFollowing() const
    {
        return m_plays
            && (userActivity() != session::UserActivity::InThePast || m_shown->logs.empty());
    }

    /// Starts an import on another thread. Returns false if no new lines have arrived.
    bool beginImport()
    {
        auto arrivals = m_inbox.takeLines();
        if (arrivals.empty()) {
            return false;
        }
        m_import =
            std::async(std::launch::async,
                       [this, before = m_recorder.newest(), arrivals = std::move(arrivals),
                        selection = m_recorder.trimLines(*m_shown)] {
                           return before->next(selection, arrivals, m_options,
                                               {.cancelled = [this] { return m_closes.load(); }});
                       });
        return true;
    }

    void takeImport()
    {
        auto revision = m_import.get();
        if (revision.problem != m_recorder.newest()->problem) {
            pendingUpdate().problem = revision.problem;
        }
        m_recorder.addRevision(std::move(revision));
    }

    /// Switches to the newest import. The head and the user's notes stay attached to the same log
    /// lines.
    void showNewest()
    {
        invalidate();
        if (const auto before = std::exchange(m_shown, newest()); before != m_shown) {
            m_head = std::max(m_shown->matchingEvent(*before, m_head), EventId(1));
            if (!m_shown->copyNotesFrom(*before)) {
                captures().writeLater("your notes", [before](const std::filesystem::path& file) {
                    return before->save(file.string());
                });
            }
        }
    }

    void runToBreakpoint(session::Playback& playback)
    {
        const auto onsets = m_breakpoint->findNew(*m_shown);
        m_head = onsets && !onsets->empty() ? onsets->front() : m_shown->last();
        if (!onsets || !onsets->empty()) {
            playback.stop(session::Status::Kind::Stopped,
                          onsets ? m_breakpoint->query() : onsets.error().message);
        }
    }

    void walk(session::Playback& playback)
    {
        while (playback.running() && m_head < m_shown->last()) {
            m_timeLeft -= (*m_shown->trace)[EventId(m_head.value + 1)].at - now();
            if (m_timeLeft < Duration{}) {
                return playback.stop(session::Status::Kind::Paused);
            }
            ++m_head.value;
            playback.countStep();
        }
    }

    ImportOptions m_options;
    LogRecorder m_recorder;
    LineInbox m_inbox;
    std::vector<session::LiveNode> m_logs;
    bool m_isOver = false; ///< true if no further import will follow

    std::shared_ptr<const FollowedRun> m_shown = newest();
    EventId m_head{1}; ///< the last event that is shown
    bool m_plays = true;
    Duration m_timeLeft{}; ///< the time until the playback reaches its goal
    std::optional<QueryOnsetFinder> m_breakpoint;

    Duration m_begun{}; ///< when the last import began
    Duration m_cost{};
    std::atomic<bool> m_closes = false;
    /// The running import. It is declared last so that it ends before the members that it uses are
    /// destroyed.
    std::future<LogRevision> m_import;
};

} // namespace

Result<std::unique_ptr<session::Session>> followLines(std::unique_ptr<LineSource> lines,
                                                      const FollowOptions& options)
{
    const auto& [mapping, format] = options.import;
    if (mapping) {
        if (const auto reader = LineReader::compile(*mapping); !reader) {
            return reader.error();
        }
    } else if (!format.empty() && !std::ranges::contains(formatNames(), format)) {
        return importRuns({}, options.import).error();
    }
    const auto loop = std::make_shared<session::EventLoop>();
    return session::watchingSession(
        std::make_unique<FollowedSource>(std::move(lines), options, loop), loop);
}

} // namespace lightcone::real::logs
