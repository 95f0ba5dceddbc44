#pragma once

#include "engine/describe/text.h"
#include "engine/kv/image.h"
#include "engine/node/catalog.h"
#include "engine/node/hosted.h"
#include "engine/node/parameters.h"
#include "engine/sim/simulation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <map>
#include <string>

/// A test in which a follower is down during many writes, and rejoins over a slow link while writes
/// continue.
namespace lightcone::test {

struct AbsencePlan
{
    std::string protocol{};
    std::string settings{}; ///< applied after nodes=3 and real nodes' snapshot chunk size
    std::size_t missed = 300; ///< the writes that the follower misses, each to a different key
    std::size_t valueBytes = 1000;
    sim::Bandwidth bandwidth = 200'000;
    Duration latency = std::chrono::milliseconds(2);
    /// The interval of small writes during the rejoin.
    Duration writeEvery = std::chrono::milliseconds(10);
    Duration closeEvery{}; ///< how often the follower's connections close; zero: never

    [[nodiscard]] AbsencePlan with(const std::string& more) const
    {
        auto plan = *this;
        plan.settings += " " + more;
        return plan;
    }
};

template <class P>
class Absence final : private trace::EventSink
{
public:
    explicit Absence(const AbsencePlan& plan)
        : m_plan(plan)
        , m_world(worldOf(plan))
        , m_invariants(m_world.protocol().invariants(m_world.setup()))
    {
        run(std::chrono::seconds(1));
        for (const auto number : {1U, 2U, 3U}) {
            const auto role = describe::toText(field(NodeId(number), describe::Facet::Role));
            if (role == "follower" || role == "backup" || role == "tail") {
                m_away = NodeId(number);
            } else if (role != "head") {
                m_sender = NodeId(number);
            }
        }
        act(sim::Crash{m_away});
        run(std::chrono::seconds(1));
        for (std::size_t number = 0; number < plan.missed; ++number) {
            act(sim::Request{clientId(1), put(std::to_string(number), plan.valueBytes)});
            while (m_world.openRequests() != 0) {
                step();
            }
        }
        run(std::chrono::milliseconds(100));
    }

    [[nodiscard]] NodeId away() const { return m_away; }
    [[nodiscard]] const P& sender() const { return machine(m_sender); }
    [[nodiscard]] std::uint64_t epoch() const
    {
        return field(m_sender, describe::Facet::Epoch).asUInt();
    }
    [[nodiscard]] std::uint64_t sent(const std::string& type) const
    {
        return m_sent.contains(type) ? m_sent.at(type) : 0;
    }

    void act(const sim::Action& action)
    {
        ASSERT_TRUE(m_world.apply(action, {}, this));
        observe();
    }

    void run(Duration duration)
    {
        const auto end = m_world.instant() + duration;
        while (m_world.nextDue().value_or(Instant::max()) <= end) {
            step();
        }
        m_world.waitUntil(end);
    }

    void comeBack()
    {
        const sim::LinkChange narrow{.latency = sim::LatencyModel::constant(m_plan.latency),
                                     .bandwidth = m_plan.bandwidth};
        act(sim::ChangeLink{m_sender, m_away, trace::Direction::Both, narrow});
        act(sim::Load{
            m_world.clients().ids(), {put("load", smallValue)}, m_plan.writeEvery * clients});
        m_isBack = true;
        act(sim::Restart{m_away});
    }

    /// Lets the follower rejoin and catch up. Returns a description of what went wrong, or an empty
    /// string. `newEpochs` is the number of new epochs that the rejoin needs.
    std::string catchUp(std::uint64_t newEpochs = 0)
    {
        const auto before = epoch();
        const auto missed = applied(m_sender);
        const bool needsSnapshot = sender().logStart() > applied(m_away) + 1;
        const auto needed = needsSnapshot ? kv::imageOf(sender().snapshot()->store).size()
                + describe::toBytes(sender().log()).size()
                                          : describe::toBytes(sender().log()).size();
        const auto began = m_world.instant();
        comeBack();
        auto closesAt = began + m_plan.closeEvery;
        while (applied(m_away) + nearly < applied(m_sender) || applied(m_away) < missed) {
            if (m_bytes > 10 * needed || m_world.instant() > began + std::chrono::minutes(1)) {
                return fmt::format("has not caught up after {} bytes for {}", m_bytes, needed);
            }
            run(std::chrono::milliseconds(10));
            if (m_plan.closeEvery != Duration::zero() && m_world.instant() >= closesAt) {
                act(sim::CloseConnection{m_away});
                closesAt += m_plan.closeEvery;
            }
        }
        std::string wrong;
        const auto expect = [&](bool holds, const std::string& otherwise) {
            wrong += holds ? "" : otherwise + "; ";
        };
        const auto all = needed + (applied(m_sender) - missed) * smallValue;
        expect(m_bytes <= 2 * all, fmt::format("{} bytes were sent for {}", m_bytes, all));
        expect(m_longestTrip <= m_plan.latency + std::chrono::milliseconds(100),
               "a message waited for " + toText(m_longestTrip - m_plan.latency));
        expect(m_installed == (needsSnapshot ? 1 : 0) && m_begun.size() <= m_installed,
               fmt::format("{} snapshots were begun, {} installed", m_begun.size(), m_installed));
        expect(epoch() <= before + newEpochs, fmt::format("epoch {} became {}", before, epoch()));
        return wrong;
    }

private:
    static constexpr std::uint32_t clients = 4;
    static constexpr std::size_t smallValue = 200;
    static constexpr std::uint64_t nearly = 30; ///< writes that may be in flight

    static sim::Simulation worldOf(const AbsencePlan& plan)
    {
        const auto& protocol = *node::findProtocol(plan.protocol);
        auto parameters =
            protocol.setup(node::Parameters(protocol.card()).value()).value()->parameters;
        for (const auto& settings : {std::string("nodes=3 snapshotChunk=262144"), plan.settings}) {
            parameters = describe::parseFields(parameters, settings).value();
        }
        return {protocol, protocol.setup(parameters).value(), {.clients = clients}};
    }

    static node::PayloadPtr put(std::string key, std::size_t bytes)
    {
        return node::makePayload<typename P::Request>(
            kv::Put{std::move(key), std::string(bytes, 'v')});
    }

    [[nodiscard]] const P& machine(NodeId id) const
    {
        return node::machineOf<P>(*m_world.sights()[id.value - 1].node);
    }

    [[nodiscard]] describe::Value field(NodeId id, describe::Facet facet) const
    {
        const auto& state = *m_world.protocol().card().state;
        return m_world.sights()[id.value - 1].node->field(
            state.fields[*state.fieldWith(facet)].name);
    }

    [[nodiscard]] std::uint64_t applied(NodeId id) const
    {
        return field(id, describe::Facet::Applied).asUInt();
    }

    void step()
    {
        m_world.step(this);
        observe();
    }

    void observe()
    {
        if (const auto seen = m_world.observation()) {
            for (const auto& invariant : m_invariants) {
                ASSERT_EQ(invariant->observe(*seen), std::nullopt);
            }
        }
    }

    void record(EventId id, trace::Event event) override
    {
        if (!m_isBack) {
            return;
        }
        if (event.kind == trace::Kind::Send) {
            ++m_sent[std::string(event.payload->name())];
        }
        if (event.kind == trace::Kind::Send && event.node == m_sender && event.peer == m_away) {
            Bytes bytes;
            event.payload->encode(bytes);
            m_bytes += bytes.size();
            m_sentAt[id] = event.at;
        } else if (event.kind == trace::Kind::Deliver && m_sentAt.contains(event.cause)) {
            m_longestTrip = std::max(m_longestTrip, event.at - m_sentAt[event.cause]);
        } else if (event.kind == trace::Kind::Note) {
            const auto& text = node::payloadAs<node::Text>(*event.payload).text;
            if (text.starts_with("installs a snapshot") || text.starts_with("is rebuilt from")) {
                ++m_installed;
            } else if (text.starts_with("sends n") && std::ranges::count(m_begun, text) == 0) {
                m_begun.push_back(text);
            }
        }
    }

    AbsencePlan m_plan;
    sim::Simulation m_world;
    std::vector<std::unique_ptr<node::Invariant>> m_invariants;
    NodeId m_away;
    NodeId m_sender;
    bool m_isBack = false;
    std::uint64_t m_bytes = 0; ///< from the sender to the follower
    std::map<EventId, Instant> m_sentAt;
    Duration m_longestTrip{};
    std::vector<std::string> m_begun; ///< the notes about snapshots that are sent
    std::size_t m_installed = 0;
    std::map<std::string, std::uint64_t> m_sent;
};

/// Expects that the follower catches up correctly, and that it does not with catchUpWindow=0, which
/// disables flow control.
template <class P>
void expectOnlyAFeedCatchesUp(const AbsencePlan& plan, std::uint64_t newEpochs = 0)
{
    EXPECT_EQ(Absence<P>(plan).catchUp(newEpochs), "");
    EXPECT_NE(Absence<P>(plan.with("catchUpWindow=0")).catchUp(newEpochs), "");
}

/// Expects that the log is kept for a follower whose link is too slow for the writes, but only up
/// to a limit.
template <class P>
void expectTheLogIsKeptWithinABound(const std::string& protocol)
{
    const auto longestLog = [&](const std::string& limit) {
        Absence<P> absence({protocol, "snapshotThreshold=20 catchUpLog=" + limit, 40, 1000, 5'000});
        absence.comeBack();
        std::size_t longest = 0;
        for (int tick = 0; tick < 1500; ++tick) {
            absence.run(std::chrono::milliseconds(10));
            longest = std::max(longest, absence.sender().log().size());
        }
        return longest;
    };
    EXPECT_LT(longestLog("0"), 110U);
    const auto kept = longestLog("200000"); // about 600 of these entries
    EXPECT_GT(kept, 550U);
    EXPECT_LT(kept, 750U);
}

} // namespace lightcone::test
