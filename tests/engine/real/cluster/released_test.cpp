#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/released.h"
#include "engine/real/cluster/wire/messages.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::real::cluster {

namespace {

/// A protocol in release 0.2. Do not change a number: peers, data directories and flight
/// recordings of that release depend on it. Fingerprints cover names, fields, facets and tones.
struct Pinned
{
    std::string id;
    std::uint32_t behaviour;
    std::size_t parameters;
    std::size_t mistakes;
    std::uint64_t exchanged; ///< messages, requests and replies
    std::uint64_t watched; ///< these, and state, writes and behaviour
    std::uint64_t disk;
    std::uint64_t parameterTypes;
};

const std::vector<Pinned> pinned{
    {"load_balancer", 1, 43, 6, 0xF48D7352239E9FE6, 0x9800CAF30DA1A5C1, 0x5A486FA4A8236D2A,
     0x7FA0AE432EC350E8},
    {"partitioning", 4, 21, 3, 0x81158AF0A73D97AE, 0x8ACA51932A258EAD, 0x718A0341E8BB7B50,
     0x93F9868BFE3870C4},
    {"paxos", 7, 24, 7, 0x26F87225B1C34B6B, 0x36070CC3C8F58B7C, 0x3AF9861D24AB807B,
     0x1633BBF12EFE4289},
    {"raft", 6, 17, 10, 0xACEECDE8AAF40238, 0xFEC9117D989648AC, 0xC7D45D7CEF10BBE3,
     0x720181FA6185C46E},
    {"replication", 6, 27, 6, 0x4127F99AB8C469D3, 0x976794C91EC2B177, 0x179D4917A46975BD,
     0x6EEE651E22C43C13},
    {"saga", 1, 11, 8, 0x46AC72DCA4D87A3B, 0x52C81A8771AFDEE1, 0xB0CB04FB472B32C8,
     0x5972C5B22D2B165C},
    {"two_phase_commit", 3, 15, 5, 0x850BC3F72795F2AC, 0x0291278987D3F727, 0x52C414BD20F890AD,
     0x7B6DEB0B97F55CD9},
};

const Pinned& pinnedOf(const std::string& id)
{
    return *std::ranges::find(pinned, id, &Pinned::id);
}

describe::Value parametersOf(const std::string& id, std::string_view settings)
{
    const auto& protocol = *node::findProtocol(id);
    const auto setup = protocol.setup(node::Parameters(protocol.card()).value()).value();
    return describe::parseFields(setup->parameters, settings).value();
}

/// The fields that were added since come last, from one of these on.
describe::ShapePtr releasedState(const node::Card& card)
{
    auto shape = std::make_shared<describe::Shape>(*card.state);
    for (const auto* added : {"feeds", "silences", "repeats", "throughputs"}) {
        shape->fields.resize(shape->fieldIndex(added).value_or(shape->fields.size()));
    }
    return shape;
}

/// How this build repeats a node of release 0.2 with these settings.
ReplayParameters repeated(const std::string& id, std::string_view settings)
{
    const auto parameters = parametersOf(id, settings);
    Bytes bytes;
    for (std::size_t i = 0; i < pinnedOf(id).parameters; ++i) {
        describe::encode(parameters.children()[i], bytes);
    }
    return replayParametersOf(*node::findProtocol(id), pinnedOf(id).watched, bytes).value();
}

TEST(Fingerprints, AreThoseOfTheRelease)
{
    for (const auto& each : pinned) {
        const auto& protocol = *node::findProtocol(each.id);
        auto card = protocol.card();
        EXPECT_TRUE(hasCompatibleTypes(card, each.watched)) << each.id;
        EXPECT_FALSE(hasCompatibleTypes(card, each.watched + 1)) << each.id;
        card.behaviour = each.behaviour;
        card.state = releasedState(card);
        EXPECT_EQ(messageShapes(card), each.exchanged) << each.id;
        EXPECT_EQ(watchedShapes(card), each.watched) << each.id;
        EXPECT_EQ(describe::fingerprint(*protocol.makeDisk()->describe().shape()), each.disk)
            << each.id;
    }
}

// Parameters are encoded by position, and the values of an enum by number.
TEST(Fingerprints, NewParametersAndMistakesComeLast)
{
    for (const auto& each : pinned) {
        auto shape = *parametersOf(each.id, "").shape();
        ASSERT_GE(shape.fields.size(), each.parameters) << each.id;
        shape.fields.resize(each.parameters);
        auto& field = shape.fields[shape.fieldIndex("mistake").value()];
        auto mistake = std::make_shared<describe::Shape>(*field.shape);
        mistake->enumerators.resize(each.mistakes + 1);
        field.shape = mistake;
        EXPECT_EQ(describe::fingerprint(shape), each.parameterTypes) << each.id;
    }
}

TEST(ReleasedSteps, AreRepeatedForEachProtocol)
{
    for (const auto& each : pinned) {
        EXPECT_TRUE(repeated(each.id, "").exact) << each.id;
    }
}

TEST(ReleasedSteps, NeedSettingsWhereAStepWasCorrected)
{
    const auto expect = [](const std::string& id, const std::string& recorded,
                           const std::string& added) {
        const auto repetition = repeated(id, recorded);
        EXPECT_TRUE(repetition.exact) << id;
        EXPECT_TRUE(repetition.parameters == parametersOf(id, recorded + " " + added))
            << describe::toText(repetition.parameters);
    };
    expect("raft", "nodes=3 mistake=forgetsVote",
           "release=0.2 catchUpWindow=0 checksNewMajority=false");
    expect("paxos", "nodes=3", "release=0.2 catchUpWindow=0");
    expect("raft", "readMode=lease mistake=forgetsVote",
           "release=0.2 catchUpWindow=0 checksNewMajority=false");
    expect("replication", "acknowledge=semiSync",
           "release=0.2 fallBack=true dropAfter=0s catchUpWindow=0 admitsUnderLoad=false "
           "repeatsSeal=false countsUnacknowledged=true dropsDeaf=false avoidsDeadViews=false "
           "retiresOldDisk=false");
    expect("load_balancer", "backends=4",
           "release=0.2 keepsTurns=false forgiveEvery=0s passOnAfter=0");
    expect("partitioning", "nodes=3", "release=0.3 cancelsMoves=false silentAfter=0 loadMemory=0");
    expect("saga", "versionFile=true", "release=0.4 countsOnce=false logsSettles=false");
    expect("two_phase_commit", "participants=2",
           "release=0.4 checksGuesses=false logsAborts=false");
}

TEST(ReleasedSteps, MayDifferWhereNoSettingRestoresThem)
{
    EXPECT_FALSE(repeated("paxos", "reads=lease").exact);
}

TEST(ReleasedSteps, OfRelease03AreRepeatedToo)
{
    const auto& protocol = *node::findProtocol("replication");
    const std::uint64_t announced = 0xDE8F01E173794031;
    const auto parameters = parametersOf("replication", "acknowledge=semiSync dropAfter=1s");
    Bytes bytes;
    for (std::size_t i = 0; i < 31; ++i) {
        describe::encode(parameters.children()[i], bytes);
    }
    ASSERT_TRUE(hasCompatibleTypes(protocol.card(), announced));
    const auto repetition = replayParametersOf(protocol, announced, bytes).value();
    EXPECT_TRUE(repetition.exact);
    EXPECT_TRUE(
        repetition.parameters
        == parametersOf(
            "replication",
            "release=0.3 acknowledge=semiSync dropAfter=1s admitsUnderLoad=false "
            "retiresOldDisk=false "
            "repeatsSeal=false countsUnacknowledged=true dropsDeaf=false avoidsDeadViews=false"));
}

TEST(ReleasedSteps, OfRelease04AreRepeatedToo)
{
    const std::vector<std::tuple<std::string, std::size_t, std::uint64_t>> announcements{
        {"load_balancer", 46, 0xA25F149E163C0267},
        {"partitioning", 22, 0x68AD686873BE3574},
        {"paxos", 27, 0x83BF1C956A19E468},
        {"raft", 19, 0x5B3BA7261A4F92F7},
        {"replication", 34, 0xC247DA4695F3E2C6},
        {"saga", 11, 0x52C81A8771AFDEE1},
        {"two_phase_commit", 15, 0x0291278987D3F727},
    };
    for (const auto& [id, count, announced] : announcements) {
        const auto& protocol = *node::findProtocol(id);
        const auto parameters = parametersOf(id, "");
        Bytes bytes;
        for (std::size_t i = 0; i < count; ++i) {
            describe::encode(parameters.children()[i], bytes);
        }
        ASSERT_TRUE(hasCompatibleTypes(protocol.card(), announced)) << id;
        EXPECT_TRUE(replayParametersOf(protocol, announced, bytes).value().exact) << id;
    }
}

TEST(ReleasedSteps, OfRelease05AreRepeatedToo)
{
    const std::vector<std::tuple<std::string, std::size_t, std::uint64_t>> announcements{
        {"load_balancer", 46, 0xA25F149E163C0267},
        {"partitioning", 24, 0x1093DC0FC7798EB6},
        {"paxos", 27, 0xF5DBAAA2184842B5},
        {"raft", 20, 0x74096F383172C764},
        {"replication", 37, 0xF80A1D9F8C2B56E9},
        {"saga", 13, 0x4E680573D69FA036},
        {"two_phase_commit", 17, 0x35C7DDFA4B856E82},
    };
    for (const auto& [id, count, announced] : announcements) {
        const auto& protocol = *node::findProtocol(id);
        const auto parameters = parametersOf(id, "");
        Bytes bytes;
        for (std::size_t i = 0; i < count; ++i) {
            describe::encode(parameters.children()[i], bytes);
        }
        EXPECT_NE(announcedShapes(protocol.card(), parameters), announced) << id;
        EXPECT_EQ(encodeParameters(protocol.card(), parameters), bytes) << id;
        const auto repetition = replayParametersOf(protocol, announced, bytes).value();
        EXPECT_TRUE(repetition.exact && repetition.parameters == parametersOf(id, "release=0.5"))
            << id;

        // Explorers of that release can watch a node that takes its steps, and no other.
        EXPECT_FALSE(legacyFormatOf(protocol.card(), parameters, adjustingWire)) << id;
        const auto form =
            legacyFormatOf(protocol.card(), repetition.parameters, adjustingWire).value();
        EXPECT_EQ(form.shapes, announced) << id;
        EXPECT_EQ(form.parameters, bytes) << id;
        UnencodedCheckpoint kept;
        kept.snapshot.node = protocol.makeNode(NodeId(1), protocol.setup(parameters).value());
        const auto state =
            decodeState(protocol.card(), kept.encode(form.addedFields).state).value();
        EXPECT_EQ(state.children().size() + form.addedFields.size(),
                  protocol.card().state->fields.size())
            << id;
    }
}

TEST(ReleasedSteps, OfRelease06AreRepeatedToo)
{
    const std::vector<std::tuple<std::string, std::size_t, std::uint64_t>> announcements{
        {"load_balancer", 46, 0x4C2D73838C46F6FB},
        {"partitioning", 24, 0xBCF6E8778118B9C9},
        {"paxos", 27, 0x1D34F17C510793DA},
        {"raft", 20, 0xAD1F379BA4856231},
        {"replication", 37, 0x8FE83B6218DBC1AD},
        {"saga", 13, 0x257CC4DC3FB457F5},
        {"two_phase_commit", 17, 0x868DF08692C8E853},
    };
    for (const auto& [id, count, announced] : announcements) {
        const auto& protocol = *node::findProtocol(id);
        ASSERT_TRUE(hasCompatibleTypes(protocol.card(), announced)) << id;
        const auto repeat = [&, shapes = announced](const describe::Value& parameters,
                                                    std::size_t encoded) {
            Bytes bytes;
            for (std::size_t i = 0; i < encoded; ++i) {
                describe::encode(parameters.children()[i], bytes);
            }
            return replayParametersOf(protocol, shapes, bytes).value();
        };
        EXPECT_TRUE(repeat(parametersOf(id, ""), count).exact) << id;

        // A node of 0.6 can itself take the steps of an earlier release.
        const auto older = parametersOf(id, "release=0.3");
        EXPECT_TRUE(repeat(older, count + 1).parameters == older) << id;

        // Explorers of 0.6 can watch a node that takes steps which they know, and no other.
        const auto& card = protocol.card();
        const auto same = parametersOf(id, "release=0.6");
        EXPECT_TRUE(repeat(parametersOf(id, ""), count).parameters == same) << id;
        for (const auto* settings : {"", "release=0.7"}) {
            EXPECT_NE(announcedShapes(card, parametersOf(id, settings)), announced) << id;
            EXPECT_FALSE(legacyFormatOf(card, parametersOf(id, settings), deadlineWire)) << id;
        }
        for (const auto& parameters : {same, older}) {
            const auto form = legacyFormatOf(card, parameters, deadlineWire).value();
            EXPECT_EQ(form.shapes, announced) << id;
            EXPECT_TRUE(replayParametersOf(protocol, announced, form.parameters).value().parameters
                        == parameters)
                << id;
        }
    }
}

TEST(ReleasedSteps, OfRelease07AreRepeatedToo)
{
    const std::vector<std::pair<std::string, std::uint64_t>> announcements{
        {"load_balancer", 0x5311FCEE579BBD78},
        {"partitioning", 0x35467381FFD8F811},
        {"paxos", 0x05907EFDEFA41DAD},
        {"raft", 0x13C0FCF05635B91E},
        {"replication", 0x3EBC4B178D2C86BF},
        {"saga", 0x150B15AFF7027212},
        {"two_phase_commit", 0xD7EB83AEB726468C},
    };
    for (const auto& [id, announced] : announcements) {
        const auto& protocol = *node::findProtocol(id);
        const auto& card = protocol.card();
        ASSERT_TRUE(hasCompatibleTypes(card, announced)) << id;
        const auto repeat = [&, shapes = announced](BytesView parameters) {
            const auto repetition = replayParametersOf(protocol, shapes, parameters).value();
            EXPECT_TRUE(repetition.exact);
            return repetition.parameters;
        };
        const auto today = parametersOf(id, "");
        const auto same = parametersOf(id, "release=0.7");
        const bool hasNewSteps = announcedShapes(card, today) != announced;
        EXPECT_TRUE(repeat(encodeParameters(card, today)) == (hasNewSteps ? same : today)) << id;

        // Explorers of 0.7 can watch a node that takes steps which they know, and no other.
        EXPECT_FALSE(legacyFormatOf(card, today, admissionWire)) << id;
        if (!hasNewSteps) {
            continue;
        }
        for (const auto& parameters : {same, parametersOf(id, "release=0.3")}) {
            const auto form = legacyFormatOf(card, parameters, admissionWire).value();
            EXPECT_EQ(form.shapes, announced) << id;
            EXPECT_TRUE(repeat(form.parameters) == parameters) << id;
        }
    }
}

TEST(ReleasedSteps, OfAQuorumStoreDifferFromRelease05)
{
    const auto& protocol = *node::findProtocol("replication");
    const auto& card = protocol.card();
    const auto quorum = parametersOf(card.id, "strategy=quorum");
    const std::uint64_t old = 0xF80A1D9F8C2B56E9;
    EXPECT_EQ(announcedShapes(card, quorum), watchedShapes(card));
    EXPECT_NE(old, watchedShapes(card));
    const auto theirs = replayParametersOf(protocol, old, encodeParameters(card, quorum)).value();
    EXPECT_TRUE(theirs.parameters == parametersOf(card.id, "strategy=quorum release=0.5"));

    // A mirror follows an upgrade in both directions.
    for (const auto& [from, to] :
         {std::pair(quorum, theirs.parameters), std::pair(theirs.parameters, quorum)}) {
        const auto settings = settingsOfRelease(card, from, to).value();
        EXPECT_TRUE(describe::parseFields(from, settings).value() == to) << settings;
    }
}

TEST(ReleasedSteps, ThatANodeWasToldToTakeReachItsExplorers)
{
    for (const auto& each : pinned) {
        const auto& protocol = *node::findProtocol(each.id);
        const auto parameters = parametersOf(each.id, "release=0.3");
        const auto announced = announcedShapes(protocol.card(), parameters);
        const auto bytes = encodeParameters(protocol.card(), parameters);
        EXPECT_TRUE(replayParametersOf(protocol, announced, bytes).value().parameters == parameters)
            << each.id;
    }
}

TEST(ReleasedStates, AreRestoredWithoutTheFieldsThatWereAddedSince)
{
    for (const auto* id :
         {"raft", "paxos", "replication", "partitioning", "saga", "two_phase_commit"}) {
        const auto& protocol = *node::findProtocol(id);
        const auto setup = protocol.setup(parametersOf(id, "")).value();
        const auto whole = protocol.makeNode(NodeId(1), setup)->describe();
        Bytes bytes;
        for (std::size_t i = 0; i < releasedState(protocol.card())->fields.size(); ++i) {
            describe::encode(whole.children()[i], bytes);
        }
        const auto state = decodeState(protocol.card(), bytes).value();
        EXPECT_EQ(protocol.restoreNode(NodeId(1), setup, state).value()->describe(), whole) << id;
        EXPECT_FALSE(decodeState(protocol.card(), bytes.substr(0, bytes.size() - 1))) << id;
    }
}

TEST(ReleasedSteps, AreNotGuessedFromInvalidParameters)
{
    Bytes bytes;
    describe::encode(parametersOf("raft", ""), bytes);
    for (const auto& wrong : {Bytes(), bytes.substr(0, bytes.size() / 2), bytes + "more"}) {
        EXPECT_FALSE(
            replayParametersOf(*node::findProtocol("raft"), pinnedOf("raft").watched, wrong));
    }
}

} // namespace

} // namespace lightcone::real::cluster
