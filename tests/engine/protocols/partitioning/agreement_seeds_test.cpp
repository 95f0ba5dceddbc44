#include "tests/engine/protocols/partitioning/seed_plan.h"
#include "tests/support/watched_protocol.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <memory>

// Compares the invariants on reads with the search for an explaining order. The invariants must
// never accuse a run that has such an order, and must find nearly all runs that have none.
namespace lightcone::protocols::partitioning {
namespace {

/// An invariant's message about a step, and the step's answer.
struct Accusation
{
    std::string sentence{};
    std::vector<std::pair<RequestId, Reply>> answers{};
};
using Accusations = std::vector<Accusation>;

/// Lets a run continue after an invariant has failed.
class Recorder final : public node::Invariant
{
public:
    Recorder(std::unique_ptr<node::Invariant> invariant, std::shared_ptr<Accusations> found)
        : m_invariant(std::move(invariant))
        , m_found(std::move(found))
    {
    }
    [[nodiscard]] const node::InvariantCard& card() const override { return m_invariant->card(); }
    [[nodiscard]] std::unique_ptr<Invariant> clone() const override
    {
        return std::make_unique<Recorder>(m_invariant->clone(), m_found);
    }
    [[nodiscard]] std::optional<std::string> observe(const node::Observation& seen) override
    {
        if (const auto broken = m_invariant->observe(seen)) {
            Accusation accusation;
            accusation.sentence = fmt::format("at event {}, {}: {}: {}", seen.event.value,
                                              toText(seen.at), card().name, *broken);
            const Step step(seen);
            step.forEachSent<Done>([&](NodeId, const Done& done) {
                accusation.answers.emplace_back(done.request, done.result);
            });
            step.forEachReply<Found>([&](RequestId request, const Found& found) {
                accusation.answers.emplace_back(request, found);
            });
            m_found->push_back(std::move(accusation));
        }
        return std::nullopt;
    }

private:
    std::unique_ptr<node::Invariant> m_invariant;
    std::shared_ptr<Accusations> m_found;
};

/// The requests and answers of routers, in the order of steps. Clients send earlier and receive
/// later, so their observations may have an order even when this history has none.
struct Seen
{
    test::History operations{};
    std::set<RequestId> executed{};

    /// Omits writes that no node has executed. From a client's view, they could explain other
    /// reads.
    [[nodiscard]] test::History history() const
    {
        auto known = operations;
        std::erase_if(known, [&](const test::Operation& each) {
            return !each.ended && !executed.contains(each.id);
        });
        return known;
    }
};

/// Fills a Seen during the run.
class Desk
{
public:
    explicit Desk(std::shared_ptr<Seen> seen)
        : m_seen(std::move(seen))
    {
    }

    std::optional<std::string> observe(const node::Observation& observation)
    {
        const Step step(observation);
        const Instant now{Duration(++m_steps)};
        if (!step.there() || step.machine().role() != Role::Router) {
            step.forEachWritten<Execute>(
                [&](const Execute& write) { m_seen->executed.insert(write.request); });
            return std::nullopt;
        }
        step.forEachSent<Do>([&](NodeId, const Do& ask) {
            begin(ask.request, now,
                  std::visit([](const auto& held) { return Request(held); }, ask.operation));
        });
        step.forEachSent<Gather>([&](NodeId, const Gather& ask) {
            begin(ask.request, now,
                  ask.to ? Request(Scan{ask.from, *ask.to, ask.columns})
                         : Request(Project{ask.from, ask.columns}));
        });
        step.forEachAnswer([&](RequestId id, node::Answer answer, const Reply* body) {
            const auto known = m_places.find(id);
            if (known == m_places.end() || body == nullptr || m_newest[id.client] != id.sequence) {
                return; // Nobody waits any more.
            }
            auto& operation = m_seen->operations[known->second];
            if (!operation.ended) {
                operation.ended = now;
                operation.answer = answer;
                operation.reply = node::makePayload(*body);
            }
        });
        return std::nullopt;
    }

private:
    void begin(RequestId id, Instant now, Request request)
    {
        if (m_places.emplace(id, m_seen->operations.size()).second) {
            m_newest[id.client] = std::max(m_newest[id.client], id.sequence);
            test::Operation operation;
            operation.id = id;
            operation.request = node::makePayload<Request>(std::move(request));
            operation.begun = now;
            m_seen->operations.push_back(std::move(operation));
        }
    }

    std::shared_ptr<Seen> m_seen;
    std::map<RequestId, std::size_t> m_places;
    std::map<NodeId, std::uint32_t> m_newest; ///< operation, by client
    std::int64_t m_steps = 0;
};

/// Whether a client received the answer that the invariant rejects: a router uses the first of two
/// answers.
bool wasHeard(const Accusation& accusation, const test::History& seen)
{
    return std::ranges::any_of(accusation.answers, [&](const auto& answer) {
        const auto operation = std::ranges::find(seen, answer.first, &test::Operation::id);
        return operation != seen.end() && operation->answer == node::Answer::Done
            && operation->reply && operation->reply->describe() == describe::toValue(answer.second);
    });
}

/// How often the invariants and the search agree.
struct Tally
{
    std::uint64_t bothAccuse = 0;
    std::uint64_t neitherDoes = 0;
    std::uint64_t onlySearchAccuses = 0;
    std::vector<std::string> falseAccusations{};
};

Tally compare(const Parameters& parameters, std::uint64_t count, std::uint64_t first)
{
    const auto found = std::make_shared<Accusations>();
    const auto seen = std::make_shared<Seen>();
    const test::WatchedProtocol watched(partitioningProtocol(), [&](const node::SetupPtr& setup) {
        *found = {};
        *seen = {};
        test::WatchedProtocol::Invariants list;
        for (auto& each : partitioningProtocol().invariants(setup)) {
            if (each->card().name == "fresh reads" || each->card().name == "whole scans") {
                list.push_back(std::make_unique<Recorder>(std::move(each), found));
            }
        }
        list.push_back(std::make_unique<node::HostedInvariant<Desk>>(
            node::InvariantCard{"desk", "", ""}, Desk(seen)));
        return list;
    });
    auto plan = planOf(parameters);
    plan.protocol = &watched;
    plan.calm = 2s;
    plan.checker = nullptr;
    Tally tally;
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const auto begin = only != nullptr ? std::strtoull(only, nullptr, 10) : first;
    const auto end = only != nullptr ? begin + 1 : first + test::scaledSeeds(count);
    for (auto seed = begin; seed < end; ++seed) {
        test::runSeed(plan, seed);
        const auto history = seen->history();
        const auto impossible = linearizable(history);
        const auto accusation =
            std::ranges::find_if(*found, [&](const auto& each) { return wasHeard(each, history); });
        const bool accused = accusation != found->end();
        if (accused == impossible.has_value()) {
            ++(accused ? tally.bothAccuse : tally.neitherDoes);
        } else if (accused) {
            tally.falseAccusations.push_back(
                fmt::format("seed {}: {}", seed, accusation->sentence));
        } else {
            ++tally.onlySearchAccuses;
        }
    }
    return tally;
}

class AgreementSeeds : public testing::TestWithParam<Mistake>
{
};

TEST_P(AgreementSeeds, InvariantsAccuseWhereNoOrderExplainsWhatClientsSaw)
{
    auto parameters = with(Strategy::Range);
    parameters.bounds = "h p";
    parameters.mistake = GetParam();
    const auto tally = compare(parameters, 60, 60'001);
    std::string all;
    for (const auto& each : tally.falseAccusations) {
        all += "\n  " + each;
    }
    EXPECT_EQ(all, "") << tally.bothAccuse << " runs were accused by both, " << tally.neitherDoes
                       << " by neither";
    // An invariant judges each answer by itself. Rarely, only several answers together are wrong:
    // three deletions that found a value, where two values were written.
    EXPECT_LE(tally.onlySearchAccuses, tally.bothAccuse / 20);
    RecordProperty("accused", std::to_string(tally.bothAccuse));
}

INSTANTIATE_TEST_SUITE_P(Partitioning, AgreementSeeds,
                         testing::Values(Mistake::None, Mistake::NoVersionCheck,
                                         Mistake::OldOwnerServes),
                         [](const auto& each) { return describe::nameOf(each.param); });

} // namespace
} // namespace lightcone::protocols::partitioning
