#include "engine/scenario/parser/new_run.h"
#include "engine/trace/event_text.h"
#include "tests/engine/session/edited_session.h"
#include "tests/support/sample.h"
#include "tests/support/seeds.h"

namespace lightcone::session {
namespace {

class RandomEdits : public testing::TestWithParam<std::string>
{
protected:
    const node::Member& anyMember() { return m_members[m_dice.below(m_members.size())]; }

    std::string anyFault()
    {
        const auto index = m_dice.below(m_members.size());
        const auto& name = m_members[index].name;
        const auto pair = name + " " + m_members[(index + 1) % m_members.size()].name;
        const std::array faults{"crash " + name,
                                "pause " + name,
                                "isolate " + name,
                                "cut " + pair,
                                "partition {" + name + "}",
                                "link " + pair + " loss=30%",
                                "disk " + name + " slow=10"};
        return faults.at(m_dice.below(faults.size()));
    }

    FaultEdit anyEdit(const std::vector<faults::actions::Fault>& faults)
    {
        const auto from = instantAtMs(m_dice.between(0, 1900));
        const auto length = std::chrono::milliseconds(m_dice.between(1, 600));
        if (faults.empty() || m_dice.chance(0.2)) {
            return AddFault{*faults::actions::parseAct(anyFault()), from, from + length};
        }
        const auto& old = faults[m_dice.below(faults.size())];
        const std::array<FaultEdit, 4> edits{
            DeleteFault{old.id()}, ChangeFault{old.id(), from, from + length},
            ChangeFault{old.id(), old.from(), old.from() + length},
            ChangeFault{old.id(), old.from(), old.first().to, {}, anyMember().id}};
        return edits.at(m_dice.below(edits.size()));
    }

    std::string anyScenario(std::uint64_t seed)
    {
        const auto cluster = fmt::format("cluster {} seed={} clients=10\n", GetParam(), seed);
        m_dice = Dice(seed);
        m_members = commandLineRun(cluster).trace->about().members;
        std::erase_if(m_members, [](const node::Member& each) { return each.spare; });
        auto text = cluster + scenario::parser::newRunDefaultsFor({GetParam()}).loadLine(40) + "\n";
        for (const auto* wait :
             {"at 300ms ", "run 250ms\n", "until perhaps kind == reply within 200ms\nat +210ms "}) {
            text += wait + anyFault() + " for 200ms # kept\n";
        }
        return text + "at +220ms pause (up)\nrun 100ms\nresume (paused)\n";
    }

    /// The edited fault is where it was put. Each other one has stayed, or has become a comment.
    static void expectInPlace(const FaultEdit& edit,
                              const std::vector<faults::actions::Fault>& before,
                              const EditedRun& edited)
    {
        const auto& trace = edited.run.trace();
        EventId changed;
        if (const auto* change = std::get_if<ChangeFault>(&edit)) {
            changed = change->fault;
            EXPECT_EQ(trace[edited.fault].at, change->from);
        } else if (const auto* add = std::get_if<AddFault>(&edit)) {
            EXPECT_EQ(trace[edited.fault].at, add->from);
        } else {
            changed = std::get<DeleteFault>(edit).fault;
        }
        for (const auto& old : before) {
            bool isFound = old.id() == changed
                || std::ranges::count(edited.skipped, old.id(), &SkippedAct::act) > 0;
            forEach(trace, EventId(1), edited.run.last(),
                    [&](EventId id, const trace::Event& event) {
                        isFound = isFound
                            || (event.kind == trace::Kind::Act && event.at == old.from()
                                && (id == old.id()
                                    || trace::textOf(event)
                                        == faults::actions::toText(old.first().act)));
                    });
            EXPECT_TRUE(isFound) << faults::actions::toText(old.first().act) << "\n" << edited.text;
        }
    }

    Dice m_dice;
    std::vector<node::Member> m_members;
};

TEST_P(RandomEdits, GiveTheSameHashOnTheCommandLine)
{
    const auto* only = std::getenv("LIGHTCONE_SEED");
    const std::uint64_t first = only != nullptr ? std::strtoull(only, nullptr, 10) : 1;
    for (auto seed = first; seed <= (only != nullptr ? first : test::scaledSeeds(12)); ++seed) {
        SCOPED_TRACE(test::replayCommand(seed));
        EditedSession run(anyScenario(seed));
        run.click(1603, anyFault());
        run.click(1707, anyFault());
        run.click(1811, "heal");
        run.runTo(2000);
        for (int done = 0; done < 5;) {
            const auto faults = run.faults();
            const auto edit = anyEdit(faults);
            const auto edited = run.edit(edit);
            if (!edited) {
                ASSERT_TRUE(edited.error().message.starts_with("cannot "))
                    << edited.error().message;
                continue;
            }
            ++done;
            expectInPlace(edit, faults, *edited);
            int comments = 0;
            for (std::size_t at = 0;
                 (at = edited->text.find("# kept", at + 1)) != std::string::npos;) {
                ++comments;
            }
            EXPECT_EQ(comments, 3) << edited->text;
        }
        EXPECT_EQ(EditedSession(run.session->toSessionText({}).value()).hash(), run.hash());
        ASSERT_FALSE(HasFailure());
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, RandomEdits,
                         testing::ValuesIn(test::sampleOf({"raft", "paxos", "replication",
                                                           "partitioning", "two_phase_commit",
                                                           "saga", "load_balancer"})),
                         [](const auto& each) { return std::string(each.param); });

} // namespace
} // namespace lightcone::session
