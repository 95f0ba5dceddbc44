#include "engine/describe/text.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/recording.h"
#include "engine/trace/state_source.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::session {
namespace {

/// Each member's role and store at some events, requested only for members that changed.
std::vector<std::string> fieldsAt(const trace::StateSource& states,
                                  const std::vector<EventId>& events)
{
    std::map<std::pair<NodeId, std::string>, std::string> known;
    std::vector<std::string> all;
    states.visitFields(events, [&](EventId event, const trace::MemberFields& members) {
        for (const auto member : members.changed()) {
            for (const auto* name : {"role", "store", "no such field"}) {
                const auto value = members.field(member, name);
                known[{member, name}] = value.exists() ? describe::toText(value) : "";
            }
        }
        auto& line = all.emplace_back(std::to_string(event.value));
        for (const auto& [field, text] : known) {
            line += " " + text;
        }
        return true;
    });
    return all;
}

/// Has the states of another source, but no single fields.
class WholeStates final : public trace::StateSource
{
public:
    explicit WholeStates(const trace::StateSource& states)
        : m_states(states)
    {
    }
    [[nodiscard]] trace::ClusterState at(EventId event) const override
    {
        return m_states.at(event);
    }

private:
    const trace::StateSource& m_states;
};

TEST(MemberFields, AreThoseOfTheWholeStates)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("# A\ncluster raft nodes=3 seed=7 clients=3\n"
                                                    "until count(role == leader) == 1 within 2s\n"
                                                    "load loop=open rate=100/s duration=500ms\n"
                                                    "run 100ms\ncrash leader\nrun 100ms\npause n1\n"
                                                    "run 50ms\nresume n1\nrun 1s\n",
                                                    "test.scenario")
                        .value());
    ASSERT_TRUE(plan) << plan.error().text();
    const auto recording = recordScenario(*plan).value();
    std::vector<EventId> every;
    std::vector<EventId> some;
    for (std::uint64_t event = 1; event <= recording.trace->size(); ++event) {
        every.emplace_back(event);
        if (event % 17 == 0) {
            some.emplace_back(event);
        }
    }
    const auto path = std::filesystem::path(testing::TempDir()) / "member_fields.lightcone";
    ASSERT_TRUE(saveRecording(recording, path.string()));
    const auto opened = openRecording(path.string()).value();
    for (const auto& events : {every, some}) {
        const auto expected = fieldsAt(WholeStates(*recording.states), events);
        EXPECT_EQ(expected.size(), events.size());
        EXPECT_EQ(fieldsAt(*recording.states, events), expected);
        EXPECT_EQ(fieldsAt(*opened.states, events), expected);
    }
    std::filesystem::remove(path);
}

} // namespace
} // namespace lightcone::session
