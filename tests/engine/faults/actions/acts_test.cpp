#include "engine/faults/actions/menus.h"
#include "engine/faults/actions/narration.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/node/effects.h"
#include "engine/scenario/parser/binding.h"
#include "engine/sim/lines.h"

#include <gtest/gtest.h>

#include <set>

namespace lightcone::faults::actions {
namespace {

struct SampleLine
{
    std::string line;
    Verb verb;
    std::string nodes{};
    std::string settings{};
};

const SampleLine sampleLines[]{
    {"crash n1", Verb::Crash, "n1"},
    {"restart n2", Verb::Restart, "n2"},
    {"start n3", Verb::Start, "n3"},
    {"pause n1", Verb::Pause, "n1"},
    {"resume n1", Verb::Resume, "n1"},
    {"isolate n1", Verb::Isolate, "n1"},
    {"cut n2 -> n1", Verb::Cut, "n2n1"},
    {"cut c1 n1", Verb::Cut, "n1"},
    {"heal", Verb::Heal},
    {"heal n1", Verb::Heal, "n1"},
    {"heal n1 n3", Verb::Heal, "n1n3"},
    {"close n1", Verb::Close, "n1"},
    {"close n1 -> n2", Verb::Close, "n1n2"},
    {"partition {n3} {n1 n2}", Verb::Partition, "n3n1n2"},
    {R"(link n1 n2 latency="exp 3ms" loss=20%)", Verb::ChangeLink, "n1n2",
     R"(latency="exp 3ms" loss=20%)"},
    {"link n3 -> n1 reset", Verb::ResetLink, "n3n1"},
    {"network bandwidth=500kB/s", Verb::ChangeNetwork, "", "bandwidth=500kB/s"},
    {"network reset", Verb::ResetNetwork},
    {"deliver #7", Verb::DeliverMessage},
    {"drop #7", Verb::DropMessage},
    {"duplicate #7", Verb::DuplicateMessage},
    {"delay #7 5ms", Verb::DelayMessage},
    {"hold #7", Verb::HoldMessage},
    {"pick #7", Verb::Pick},
    {"pick n1 disk", Verb::Pick, "n1"},
    {"fire n1 election about=2", Verb::FireTimer, "n1"},
    {"fire c1 retry", Verb::FireTimer},
    {"rule delay 5ms any from n1 to n2 times 3 chance 0.2 as n3", Verb::AddRule, "n1n2"},
    {"unrule n3", Verb::RemoveRule},
    {"unrule", Verb::RemoveRule},
    {"clock n1 skew=+1ns drift=1.5", Verb::SetClock, "n1", "skew=+1ns drift=1.5"},
    {"disk n1 slow=5ms", Verb::SetDisk, "n1", "slow=5ms"},
    {"disk n1 full", Verb::SetDisk, "n1"},
    {"disk n1 replace", Verb::ReplaceDisk, "n1"},
    {"disk n1 save", Verb::SaveDisk, "n1"},
    {"disk n1 restore", Verb::RestoreDisk, "n1"},
    {"request put n1 reset to n2", Verb::Request, "n2"},
    {"load clients=2", Verb::Load, "", "clients=2"},
    {"load stop", Verb::Load},
    {"partition {n1 n2}", Verb::Partition, "n1n2"},
    {"reseed 7", Verb::Reseed},
    {"cpu n1 slow=5ms", Verb::SetCpu, "n1", "slow=5ms"},
    {"cpu n1 slow=10", Verb::SetCpu, "n1", "slow=10"},
    {"cpu n1 ok", Verb::ResetCpu, "n1"},
    {"disk n1 ok", Verb::ResetDisk, "n1"},
    {"clock n1 skew=+0s drift=1", Verb::ResetClock, "n1", "skew=+0s drift=1"},
    {"end disk n1 slow=5ms", Verb::End, "n1", "slow=5ms"},
};

scenario::parser::PlanPtr clusterOf(const std::string& words)
{
    return scenario::parser::preparePlan(
               scenario::parser::parseScenario("cluster " + words).value())
        .value();
}

StoredAct stored(const trace::RunInfo& about, std::string line, trace::Kind kind = trace::Kind::Act)
{
    return actOf(about, {.kind = kind, .payload = node::makePayload(node::Text{std::move(line)})});
}

std::string namesIn(const trace::RunInfo& about, const std::string& line)
{
    std::string names;
    for (const auto node : stored(about, line).nodes) {
        names += about.nameOf(node);
    }
    return names;
}

TEST(Acts, EveryVerbIsReadPrintedBoundAndWorded)
{
    const auto plan = clusterOf("raft nodes=3");
    const auto& about = plan->about;
    std::set<Verb> seen;
    for (const auto& sample : sampleLines) {
        SCOPED_TRACE(sample.line);
        const auto act = parseAct(sample.line).value();
        EXPECT_EQ(toText(act), sample.line);
        EXPECT_GT(narrationOf(act, {}).size(), 5U);
        EXPECT_EQ(stored(about, sample.line).verb, sample.verb);
        EXPECT_EQ(stored(about, sample.line).settings, sample.settings);
        EXPECT_EQ(namesIn(about, sample.line), sample.nodes);
        EXPECT_EQ(stored(about, sample.line, trace::Kind::Note).verb, Verb::Other);
        if (sample.verb != Verb::Request && sample.verb != Verb::Load) {
            const auto action = scenario::parser::actionOf(act, {plan.get()}).value();
            EXPECT_EQ(sim::toLine(action, about.names(), about.card.timers), sample.line);
        }
        seen.insert(sample.verb);
    }
    EXPECT_EQ(seen.size(), verbCards().size());
}

TEST(Acts, NameOnlyWhatTheirLineNames)
{
    const auto about = clusterOf("raft nodes=3")->about;
    EXPECT_EQ(stored(about, "drop #812").message, EventId(812));
    EXPECT_EQ(namesIn(about, "drop Vote from n2 to n1 number 2"), "n2n1");
    EXPECT_EQ(namesIn(about, "cut leader ( id != n1 )"), "");
    EXPECT_EQ(stored(about, "clock (term == 1) skew=-1s").settings, "skew=-1s");
    EXPECT_EQ(stored(about, "link leader n2 loss=50%").link, network::LinkChange{.loss = 0.5});
    EXPECT_TRUE(stored(about, "network loss=much").link.empty());
}

TEST(Acts, PickAMessageByNameOrATimer)
{
    const std::string line = "pick Vote from n2 to n1 number 2";
    const auto act = parseAct(line).value();
    EXPECT_EQ(verbOf(act), Verb::Pick);
    EXPECT_EQ(std::get<MessageAction>(act).name.value().number, 2U);
    EXPECT_EQ(toText(act), line);
    EXPECT_EQ(std::get<TimerAction>(parseAct("pick n1 from").value()).timer, "from");
    EXPECT_FALSE(parseAct("pick Vote from n2 to"));
}

TEST(Acts, KnowOperatorsAlsoWhereAFileDoesNot)
{
    auto about = clusterOf("load_balancer")->about;
    about.card.requests.clear();
    EXPECT_TRUE(stored(about, "request slow 4 to b1").isOperatorRequest);
    EXPECT_EQ(stored(about, "request slow 4 to b1").request, "slow 4");
    EXPECT_EQ(namesIn(about, "request drain b2 to lb1"), "b2lb1");
    EXPECT_EQ(namesIn(about, "request drain backend=b2"), "b2");
    EXPECT_FALSE(stored(clusterOf("raft")->about, "request put x 1").isOperatorRequest);
}

TEST(Acts, LeaveOtherLinesAlone)
{
    for (const auto* line :
         {"", " ", "stop", "(no more load)", "nemesis start [:isolated {n1 #{n2}}]", "crash",
          "crash of the kernel", "load average: 3.5", "link is down", "crash n1\ncrash n2",
          "crash \xff", "drop #99999999999999999999", "partition { } {,}", "request \"",
          "close )"}) {
        EXPECT_EQ(stored({}, line).verb, Verb::Other) << line;
    }
    EXPECT_FALSE(parseAct("crash " + std::string(100'000, '(')));
    EXPECT_EQ(actOf({}, {.kind = trace::Kind::Act}).verb, Verb::Other);
}

TEST(Acts, ADamagedLineIsRefusedOrKeepsItsVerb)
{
    for (const auto& sample : sampleLines) {
        for (std::size_t at = 0; at < sample.line.size(); ++at) {
            for (const char c : " \n\"#({}=-9") {
                auto line = sample.line;
                line[at] = c;
                const auto verb = stored({}, line).verb;
                EXPECT_TRUE(verb == Verb::Other || cardOf(verb).word == cardOf(sample.verb).word)
                    << line;
            }
        }
    }
}

TEST(Acts, MenusFollowTheLifeOfANode)
{
    const auto labels = [](MenuSection menu, trace::Life life) {
        std::string all;
        for (const auto& each : menuActions(menu, {"n1", life, "Ann"}, Frontend::Window, nullptr)) {
            all += each.label + ": " + each.line + ";";
        }
        return all;
    };
    EXPECT_EQ(labels(MenuSection::NodeBar, trace::Life::Paused),
              "Crash: crash n1;Resume: resume n1;");
    EXPECT_EQ(labels(MenuSection::NodeBar, trace::Life::Crashed), "Restart: restart n1;");
    EXPECT_EQ(labels(MenuSection::Life, trace::Life::NotStarted),
              "Start Ann: start n1;Pause Ann: pause n1;");
}

TEST(Acts, EveryEntryIsALineAndHasItsChinese)
{
    std::vector<Error> errors;
    const auto phrases =
        language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios", "raft", "zh_CN", errors);
    for (const auto& card : verbCards()) {
        for (const auto text : {card.step, card.titles[0], card.titles[1], card.titles[2]}) {
            EXPECT_TRUE(text.empty() || phrases.find(text)) << text;
        }
        for (const auto& entry : card.entries) {
            std::string target = entry.menu == MenuSection::Link ? "n1 n2 "
                : entry.menu == MenuSection::Message             ? "#7 "
                                                                 : "n1 ";
            EXPECT_TRUE(parseAct(lineOf(card.verb, target.append(entry.arguments)))) << entry.label;
            for (const auto label : {entry.label, entry.pageLabel}) {
                EXPECT_TRUE(label.empty()
                            || !phrases("menu/" + std::string(label)).starts_with("menu/"))
                    << label;
            }
        }
    }
    EXPECT_EQ(
        menuActions(MenuSection::Life, {"n1", trace::Life::Up, "n1"}, Frontend::Window, &phrases)[0]
            .label,
        "让 n1 崩溃");
}

} // namespace
} // namespace lightcone::faults::actions
