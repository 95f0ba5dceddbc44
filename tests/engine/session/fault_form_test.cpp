#include "engine/scenario/parser/plan.h"
#include "engine/session/editing/fault_form.h"

#include <gmock/gmock.h>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

class FaultForms : public testing::Test
{
protected:
    static FaultFormModel modelOf(const std::string& line,
                                  const std::string& cluster = "raft nodes=3")
    {
        const auto plan =
            preparePlan(scenario::parser::parseScenario("cluster " + cluster + "\n").value(), {});
        const auto& about = plan.value()->about;
        std::vector<NodeId> members;
        for (const auto& member : about.members) {
            members.push_back(member.id);
        }
        return {about,
                members,
                {faults::actions::parseAct(line).value(), false, Instant(1s), Instant(2s)}};
    }

    static FaultForm formOfKind(const FaultFormModel& model, const std::string& label)
    {
        const auto kind = std::ranges::find(model.kinds(), label, &FaultKind::label);
        return model.withKind(model.originalForm(),
                              static_cast<std::size_t>(kind - model.kinds().begin()));
    }

    static std::string lineOrError(const FaultFormModel& model, const FaultForm& form)
    {
        const auto result = model.read(form, Instant(10s));
        const auto* values = std::get_if<FaultValues>(&result);
        return values != nullptr ? toText(values->act)
                                 : std::get<FaultFieldError>(result).error.message;
    }
};

TEST_F(FaultForms, EveryKindIsRecognisedFromItsOwnAction)
{
    for (const auto* cluster : {"raft nodes=3", "load_balancer clients=2"}) {
        const auto model = modelOf(cluster[0] == 'r' ? "crash n1" : "crash b1", cluster);
        for (const auto& kind : model.kinds()) {
            const auto form = formOfKind(model, kind.label);
            const auto again = modelOf(lineOrError(model, form), cluster);
            const auto& found = again.originalForm();
            EXPECT_EQ(again.kinds()[found.kind].label,
                      kind.closesConnections ? "Crash" : kind.label);
            EXPECT_EQ(found.targets, form.targets) << kind.label;
            EXPECT_EQ(found.strength, form.strength) << kind.label;
        }
    }
}

TEST_F(FaultForms, AnEditOfTimesKeepsAnyAction)
{
    for (const auto* line : {"link n1 -> n2 latency=50ms loss=20%", "clock n1 skew=+1s drift=2",
                             "partition {n1} {n2} {n3}", "partition {n1 n2} {n3}",
                             "network latency=\"exp 3ms\"", "rule drop any from n1 times 3 as few",
                             "rule delay 5ms any to n2 as slow", "cut c1 n1"}) {
        const auto model = modelOf(line);
        auto form = model.originalForm();
        form.start = "1.000001 s";
        form.duration = "3ms";
        const auto values = std::get<FaultValues>(model.read(form, Instant(10s)));
        EXPECT_EQ(toText(values.act), line);
        EXPECT_EQ(values.from, Instant(1s + 1us));
        EXPECT_EQ(values.to, values.from + 3ms);
    }
}

TEST_F(FaultForms, LinkSettingsApplyToALinkANodeOrTheNetwork)
{
    const auto model = modelOf("crash n2");
    auto form = formOfKind(model, "Packet loss");
    EXPECT_EQ(lineOrError(model, form), "link n2 loss=20%");
    EXPECT_THAT(model.peerChoices(form), ElementsAre("", "n1", "n3"));
    form.peer = "n3";
    form.isOneWay = true;
    EXPECT_EQ(lineOrError(model, form), "link n2 -> n3 loss=20%");
    EXPECT_EQ(lineOrError(model, model.withTargets(form, {""})), "network loss=20%");
}

TEST_F(FaultForms, OnlyValidTargetsAreOffered)
{
    const auto slow = modelOf("request slow 10 from c1 to b1", "load_balancer");
    EXPECT_THAT(slow.targetChoices(slow.originalForm()), testing::Each(testing::StartsWith("b")));
    EXPECT_EQ(slow.replacementNodes().size() + 1, slow.targetChoices(slow.originalForm()).size());

    const auto model = modelOf("crash n1", "raft nodes=3\nregions eu us eu-us=40ms");
    EXPECT_THAT(model.targetChoices(model.originalForm()),
                ElementsAre("n1", "n2", "n3", "eu", "us"));
    EXPECT_THAT(model.targetChoices(formOfKind(model, "Slow disk")), ElementsAre("n1", "n2", "n3"));
    EXPECT_EQ(lineOrError(model, model.withTargets(formOfKind(model, "Cut link"), {"eu"})),
              "cut eu us");
    EXPECT_EQ(modelOf("cut n1 n2").replacementNodes().size(), 1U);
    EXPECT_TRUE(modelOf("network loss=1%").replacementNodes().empty());
}

TEST_F(FaultForms, EachErrorNamesItsField)
{
    using enum FaultField;
    const auto model = modelOf("cpu n1 slow=10");
    const auto fieldWith = [&](std::string FaultForm::* member, const std::string& text) {
        auto form = model.withRepeats(model.originalForm(), true);
        form.*member = text;
        return std::get<FaultFieldError>(model.read(form, Instant(10s))).field;
    };
    for (const auto* text : {"", "1", "fast", "10 for 3s", "\"", "0.5"}) {
        EXPECT_EQ(fieldWith(&FaultForm::strength, text), Strength) << text;
    }
    for (const auto* text : {"", "2", "-1s", "11 s"}) {
        EXPECT_EQ(fieldWith(&FaultForm::start, text), Start) << text;
    }
    EXPECT_EQ(fieldWith(&FaultForm::duration, "0s"), Duration);
    EXPECT_EQ(fieldWith(&FaultForm::duration, ""), Duration);
    EXPECT_EQ(fieldWith(&FaultForm::period, "1s"), Period);
    EXPECT_EQ(fieldWith(&FaultForm::times, "1"), Times);
    EXPECT_EQ(fieldWith(&FaultForm::times, "10001"), Times);
    EXPECT_EQ(lineOrError(model, model.withTargets(formOfKind(model, "Network partition"), {})),
              "expected some of the nodes, but not all");
}

} // namespace
} // namespace lightcone::session
