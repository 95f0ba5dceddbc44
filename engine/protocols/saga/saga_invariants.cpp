#include "engine/protocols/saga/ledger.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>
#include <utility>

// Invariants of whole sagas: no saga is forgotten, and a result is final.
namespace lightcone::protocols::saga {
namespace {

/// Tracks which sagas have ended. An end does not count if a crash lost its log entry before the
/// result was reported.
class EndedSagas
{
public:
    /// Forgets the saga ends that a restarted node had not written to disk. Call this function
    /// before checking the step's effects.
    void recover(const Step& step)
    {
        const auto* disk = step.restarted() ? step.diskOf(step.node()) : nullptr;
        if (disk == nullptr) {
            return;
        }
        std::erase_if(m_ended, [&](const auto& ended) {
            if (step.plan().originOf(ended.first) != step.node()) {
                return false;
            }
            const auto* run = findRun(disk->runs, ended.first);
            return run != nullptr ? run->isOpen() : ended.first > disk->newest;
        });
    }

    void observe(const Step& step)
    {
        step.forEachWritten<SagaEnds>([&](const SagaEnds& end) { m_ended[end.saga] = end.state; });
    }

    /// Returns nullptr if the saga has not ended.
    [[nodiscard]] const SagaState* find(SagaId saga) const
    {
        const auto found = m_ended.find(saga);
        return found == m_ended.end() ? nullptr : &found->second;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_ended); }

private:
    std::map<SagaId, SagaState> m_ended;
};

/// Checks that the saga log survives a crash. An orchestrator has the whole log. In a choreographed
/// saga all outboxes together are the log, so no service may forget an unacknowledged event.
class SagasAreRemembered
{
public:
    static constexpr bool needsWholeRun = true;

    Finding observe(const node::Observation& observation)
    {
        const Step step(observation);
        if (!step.there()) {
            return std::nullopt;
        }
        m_ledger.observe(step);
        m_ends.recover(step);
        m_ends.observe(step);
        auto finding = step.restarted() ? checkRemembered(step) : std::nullopt;
        notePosts(step);
        return finding;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_ledger, m_ends, m_waiting); }

private:
    Finding checkRemembered(const Step& step) const
    {
        for (const auto& [saga, type] : m_ledger.begunSagas()) {
            const bool ours = step.plan().originOf(saga) == step.node();
            const bool known = step.machine().run(saga) != nullptr;
            if (ours && !known && m_ends.find(saga) == nullptr) {
                return fmt::format("{} is back and knows nothing of saga {}, of which steps are "
                                   "done",
                                   step.plan().nameOf(step.node()), saga);
            }
        }
        const auto waiting = m_waiting.find(step.node());
        const auto* disk = step.diskOf(step.node());
        if (waiting == m_waiting.end() || disk == nullptr) {
            return std::nullopt;
        }
        const auto& outbox = step.machine().outbox();
        for (const auto& event : waiting->second) {
            const auto number = event.first;
            const bool kept = std::any_of(outbox.begin(), outbox.end(),
                                          [&](const Post& post) { return post.number == number; });
            if (!kept && disk->transactions >= event.second) {
                return fmt::format("{} is back and knows nothing of event {}, which was not heard",
                                   step.plan().nameOf(step.node()), number);
            }
        }
        return std::nullopt;
    }

    /// Records the outbox events that wait for an acknowledgement. Each event is stored with the
    /// node's transaction count, because the event must survive a crash only once that many
    /// transactions are on disk.
    void notePosts(const Step& step)
    {
        auto& waiting = m_waiting[step.node()];
        if (waiting.empty() && step.machine().outbox().empty()) {
            return;
        }
        bool committed = false;
        step.forEachWritten<Commit>([&](const Commit&) { committed = true; });
        bool changesOutbox = committed || step.restarted();
        step.forEachWritten<Posts>([&](const Posts&) { changesOutbox = true; });
        if (!changesOutbox) {
            return;
        }
        std::map<std::uint64_t, std::uint64_t> now;
        for (const auto& post : step.machine().outbox()) {
            const auto known = waiting.find(post.number);
            if (post.to == step.node()) {
                continue;
            }
            if (known != waiting.end()) {
                now.insert(*known);
            } else if (committed) {
                now.emplace(post.number, step.machine().transactions());
            }
        }
        waiting = std::move(now);
    }

    Ledger m_ledger;
    EndedSagas m_ends;
    std::map<NodeId, std::map<std::uint64_t, std::uint64_t>> m_waiting;
};

class SagaEndsAtomically
{
public:
    static constexpr bool needsWholeRun = true;

    Finding observe(const node::Observation& observation)
    {
        const Step step(observation);
        Finding finding;
        if (!step.there()) {
            return finding;
        }
        const auto news = m_ledger.observe(step);
        m_ends.recover(step);
        if (step.restarted()) {
            // m_parked forgets a saga's steps when the saga ends. The crash may have lost that end,
            // so restore the parked steps from the node's entries.
            for (const auto& entry : step.machine().entries()) {
                if (entry.state == EntryState::Parked) {
                    m_parked.emplace(entry.saga, entry.step);
                }
            }
        }
        step.forEachWritten<SagaParks>(
            [&](const SagaParks& parks) { m_parked.emplace(parks.saga, parks.step); });
        for (const auto& [fact, commit] : news) {
            const auto* plan = step.plan().script.find(fact.type);
            if (commit->entry.state == EntryState::Parked) {
                m_parked.emplace(fact.saga, fact.step);
            }
            const bool isParked = m_parked.contains({fact.saga, fact.step});
            if (!finding && plan != nullptr && fact.effect == Effect::ByHand && !isParked) {
                finding = fmt::format("{} counts as undone by hand, and was never parked",
                                      stepLabel(step.plan(), fact.saga, *plan, fact.step));
            }
            const auto* ended = m_ends.find(fact.saga);
            if (!finding && plan != nullptr && fact.effect != Effect::None && ended != nullptr) {
                finding = fmt::format("{} {} after the saga was {}",
                                      stepLabel(step.plan(), fact.saga, *plan, fact.step),
                                      fact.effect == Effect::Action ? "is done" : "is undone",
                                      describe::nameOf(*ended));
            }
        }
        step.forEachWritten<SagaEnds>([&](const SagaEnds& end) {
            const auto* run = step.machine().run(end.saga);
            const auto* plan = run != nullptr ? step.plan().script.find(run->type) : nullptr;
            if (!finding && plan != nullptr) {
                finding = checkEnd(step, end, *plan);
            }
        });
        m_ends.observe(step);
        finding = finding ? finding : checkRequests(step);
        step.forEachWritten<SagaEnds>([&](const SagaEnds& end) {
            std::erase_if(m_parked, [&](const auto& parked) { return parked.first == end.saga; });
        });
        const auto& runs = step.machine().runs();
        const bool parked = std::any_of(runs.begin(), runs.end(), [](const Run& run) {
            return run.state == SagaState::Parked;
        });
        if (!finding && parked && step.machine().alarm().empty()) {
            finding =
                fmt::format("{} has a parked saga and no alarm", step.plan().nameOf(step.node()));
        }
        return finding;
    }

    [[nodiscard]] auto remembered() const { return std::tie(m_ledger, m_ends, m_parked, m_undone); }

private:
    /// Checks that a late duplicate of a compensated saga's request does not begin another saga.
    Finding checkRequests(const Step& step)
    {
        Finding finding;
        step.forEachWritten<SagaBegins>([&](const SagaBegins& begins) {
            const auto undone = m_undone.find({step.node(), begins.run.request.client});
            if (undone != m_undone.end() && undone->second.first == begins.run.request.sequence) {
                finding = fmt::format("saga {} begins for the request of saga {}, which was undone",
                                      begins.run.saga, undone->second.second);
            }
        });
        for (const auto& run : step.disk().runs) {
            if (run.state == SagaState::Compensated && run.request) {
                auto& newest = m_undone[{step.node(), run.request.client}];
                newest = std::max(newest, std::pair(run.request.sequence, run.saga));
            }
        }
        return finding;
    }

    Finding checkEnd(const Step& step, const SagaEnds& end, const SagaPlan& plan) const
    {
        for (std::size_t i = 0; i < plan.steps.size(); ++i) {
            const auto story = m_ledger.countsOf(step, end.saga, plan, i);
            const bool done = story.durableActions > story.undos;
            const bool leaves = story.actions > story.undos && plan.steps[i].action.changesData();
            if (end.state == SagaState::Completed && !done) {
                return fmt::format("saga {} is completed, and {} is not done{}", end.saga,
                                   stepLabel(step.plan(), end.saga, plan, i),
                                   story.actions > 0 ? " on disk" : "");
            }
            if (end.state == SagaState::Compensated && leaves) {
                return fmt::format("saga {} is compensated, and {} is not undone", end.saga,
                                   stepLabel(step.plan(), end.saga, plan, i));
            }
        }
        return std::nullopt;
    }

    Ledger m_ledger;
    EndedSagas m_ends;
    /// The steps that an operator may have compensated manually.
    std::set<std::pair<SagaId, std::uint32_t>> m_parked;
    /// Maps an origin and a client to the client's newest request whose saga was compensated: the
    /// request's sequence number, and the saga's number.
    std::map<std::pair<NodeId, NodeId>, std::pair<std::uint32_t, SagaId>> m_undone;
};

} // namespace

void addSagaInvariants(std::vector<std::unique_ptr<node::Invariant>>& list)
{
    addInvariant<SagasAreRemembered>(list, "sagas are remembered",
                                     "After a crash, a node still knows the unfinished sagas that "
                                     "it began and the events that it has not delivered.",
                                     "Garcia-Molina and Salem 1987, §4");
    addInvariant<SagaEndsAtomically>(
        list, "an end is whole",
        "When a saga ends, every step is done, or every finished step is "
        "compensated. Nothing runs after that. A parked saga raises an "
        "alarm, and only a parked step can be compensated manually.",
        "Garcia-Molina and Salem 1987, §1");
}

} // namespace lightcone::protocols::saga
