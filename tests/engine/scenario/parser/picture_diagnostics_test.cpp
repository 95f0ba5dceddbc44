#include "engine/node/catalog.h"
#include "engine/scenario/parser/picture_diagnostics.h"

#include <gmock/gmock.h>

namespace lightcone::scenario::parser {
namespace {

using testing::ElementsAre;
using testing::EndsWith;

std::vector<std::string> diagnosticsOfRaftWith(node::Pictures pictures)
{
    auto card = node::findProtocol("raft")->card();
    card.pictures = std::move(pictures);
    return pictureDiagnostics(card);
}

TEST(PictureDiagnostics, ShippedProtocolsHaveNone)
{
    ASSERT_GE(node::catalog().size(), 7U);
    EXPECT_THAT(pictureDiagnostics(), testing::IsEmpty());
}

TEST(PictureDiagnostics, AMisspelledNameInABoardGetsASuggestion)
{
    EXPECT_THAT(
        diagnosticsOfRaftWith(
            {.boards = {{"replicass",
                         "node=3",
                         {{"store", "stoer"}, {"epoc", "term"}, {"write", "Apend"}}}}}),
        ElementsAre(
            "the pictures of raft refer to an unknown board 'replicass' in the boards: did you "
            "mean 'replicas'?",
            EndsWith("did you mean 'nodes'?"), EndsWith("did you mean 'store'?"),
            EndsWith("did you mean 'epoch'?"), EndsWith("did you mean 'Append'?")));
}

TEST(PictureDiagnostics, WordsAndLinesAreCheckedAgainstTheirTypes)
{
    EXPECT_THAT(diagnosticsOfRaftWith(
                    {.messages = {{"Votes", "", "yes"}, {"Vote", "grantd", "term {term}"}},
                     .facts = {{"", "role=leeder", "{log.last.trem} {votes.size}"}},
                     .lines = {{"role=leader", "!rol"}}}),
                ElementsAre(EndsWith("'Vote'?"), EndsWith("'granted'?"), EndsWith("'leader'?"),
                            EndsWith("'term'?"), EndsWith("'role'?")));
}

TEST(PictureDiagnostics, ARoundNamesItsRequestAndItsNumber)
{
    EXPECT_THAT(diagnosticsOfRaftWith({.rounds = {{"votes", "RequestVotes", "term", "", ""},
                                                  {"votes", "RequestVote", "trem+1", "", ""}}}),
                ElementsAre(EndsWith("'RequestVote'?"), EndsWith("'term'?")));
}

TEST(PictureDiagnostics, RulesAndMeaningsAreChecked)
{
    const node::RuleCard rule{"votes",       "", "", "", "{nod} {1} {after.trem}", "preVot",
                              {"forgetsVot"}};
    EXPECT_THAT(diagnosticsOfRaftWith(
                    {.algorithm = {{"Votes", {rule}}}, .meanings = {{"Votes", "", "{to}"}}}),
                ElementsAre(EndsWith("'Vote'?"), EndsWith("'preVote'?"), EndsWith("'node'?"),
                            EndsWith("'term'?"), EndsWith("'forgetsVote'?")));
}

TEST(PictureDiagnostics, RequirementsMustNameParametersAndFixedRoles)
{
    EXPECT_THAT(diagnosticsOfRaftWith(
                    {.episodes = {{"a", "", {{"needs", "all+1-node"}, {"among", "role=leader"}}}}}),
                ElementsAre(EndsWith("'nodes'?"), testing::HasSubstr("member")));
}

TEST(PictureDiagnostics, EpisodesAreCheckedAgainstTheirTypes)
{
    EXPECT_THAT(
        diagnosticsOfRaftWith(
            {.episodes = {{"a", "", {{"write", "Apend"}, {"titel", "x"}}},
                          {"b", "", {{"message", "Vote grantd"}, {"title", "{node} {trem}"}}},
                          {"c", "", {{"role", "leeder"}, {"is", "wiat"}}},
                          {"d", "", {{"each", "progress"}, {"state", "flow=prob"}}},
                          {"e", "", {{"state", "role=learner"}, {"is", "condition"}}}}}),
        ElementsAre(EndsWith("'Append'?"), EndsWith("'title'?"), EndsWith("'granted'?"),
                    EndsWith("'term'?"), EndsWith("'leader'?"), EndsWith("'wait'?"),
                    EndsWith("'probe'?")));
}

} // namespace
} // namespace lightcone::scenario::parser
