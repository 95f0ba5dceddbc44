#include "tests/engine/real/logs/text_run.h"

#include <fstream>
#include <sstream>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;

TEST(ImportMapping, ItsTextReadsBack)
{
    auto all = presets();
    all.push_back(
        parseMapping("# mine\r\nfield time = a.b\r\njudge no\r\nmatch x\r\n  set role = leader\r\n")
            .value());
    for (const auto& mapping : all) {
        EXPECT_EQ(parseMapping(mappingText(mapping)).value(), mapping) << mappingText(mapping);
    }
    EXPECT_THAT(linesOfRun(runOfText("a b\nab\n", mappingText({.lines = {"^a "}}))),
                ElementsAre("a a b"));
}

TEST(ImportMapping, AnErrorSaysWhereAndWhatWasExpected)
{
    const auto errorOf = [](std::string_view text) {
        return parseMapping(text, "m").error().text();
    };
    EXPECT_THAT(errorOf("name x\n line ab(c"),
                HasSubstr("m:2:11: expected a regular expression: missing closing"));
    EXPECT_THAT(errorOf("lines x"), HasSubstr("m:1:1: expected name, line,"));
    EXPECT_EQ(errorOf("unit fast"),
              "m:1:6: after 'unit', expected a duration such as 100us, found 'fast'");
    EXPECT_THAT(errorOf("set role = leader"), HasSubstr("before 'set'"));
    EXPECT_THAT(errorOf("field a b"), HasSubstr("MEANING = PATH"));
    EXPECT_THAT(errorOf("name x"), HasSubstr("expected either"));
}

TEST(ImportMapping, TheManualNamesEachMeaning)
{
    std::ostringstream page;
    page << std::ifstream(LIGHTCONE_SOURCE_DIR "/resources/manual/reference/mapping.md").rdbuf();
    for (const auto& meaning : meanings()) {
        EXPECT_THAT(page.str(), HasSubstr(fmt::format("`{}`", meaning.name)));
    }
}

/// "time=… node=… text=…" for the first of twenty lines; {0} is a second and {1} a node.
std::string proposedFor(std::string_view form)
{
    std::string text;
    for (int i = 10; i < 30; ++i) {
        text += fmt::format(fmt::runtime(form), i, i % 3) + "\n";
    }
    const auto inputs = logFiles({"a.log", text});
    EXPECT_EQ(recognise(inputs).status, DetectedFormat::Status::Unknown) << form;
    EXPECT_EQ(runsOfText(inputs).at(0).report.notUnderstood, 0U) << form;
    const auto sample = sampleLines(inputs, proposeMapping(inputs), 1).value().at(0);
    std::string words;
    for (const auto& word : sample.words) {
        words += fmt::format("{}{}={}", words.empty() ? "" : " ", word.meaning,
                             sample.text.substr(word.begin, word.end - word.begin));
    }
    return words;
}

TEST(ImportProposal, FindsTimeNodeTopicAndText)
{
    EXPECT_EQ(proposedFor("2026-03-01 14:05:{0},250 INFO [node-{1}] hello you"),
              "time=2026-03-01 14:05:10,250 topic=INFO node=node-1 text=hello you");
    EXPECT_EQ(proposedFor("[14:05:{0}.250] 10.0.0.{1}:80 | warn | hello"),
              "time=14:05:10.250 node=10.0.0.1:80 topic=warn text=hello");
    EXPECT_EQ(proposedFor("n{1} {0}.5 hello"), "node=n1 time=10.5 text=hello");
    EXPECT_EQ(proposedFor("I0301 14:05:{0}.000001    77 raft.go:12] server {1} votes"),
              "topic=I time=0301 14:05:10.000001 node=1 text=votes");
    EXPECT_EQ(proposedFor("time=\"2026-03-01T14:05:{0}Z\" level=info node=a{1} msg=hi"),
              "time=2026-03-01T14:05:10Z topic=info node=a1 text=msg=hi");
    EXPECT_EQ(proposedFor("now peer {1} waits"), "text=now peer 1 waits node=1");
    EXPECT_EQ(proposedFor(R"({{"level":"info","Time":{0},"host":"h","node_id":{1},"msg":"hi"}})"),
              "topic=info time=10 node=1 text=hi");
}

/// Marks the word after `before`.
Mapping markedIn(const Mapping& mapping, const std::string& before, const std::string& word,
                 const std::string& after, const std::string& meaning)
{
    const auto marked = assignWordMeaning(mapping, before + word + after,
                                          {meaning, before.size(), before.size() + word.size()})
                            .value();
    return parseMapping(mappingText(marked)).value();
}

TEST(ImportMarking, AWordHoldsForLinesLikeItsOwnAndNoOthers)
{
    const std::string text =
        "000010 VOTE S1 enters term T3 after 5 ms\n000020 VOTE S1 ignores term T9\n"
        "000030 VOTE S1 -> S2 asks\n000040 VOTE S2 <- S1 asked\n000050 VOTE S2 "
        "Follower->Candidate\n"
        "000060 LOG1 S2 enters term T14\n000070 LOG1 S2 has queue=7\n000080 LOG1 S2 backs -1\n";
    auto mapping = proposeMapping(logFiles({"a.log", text}));
    mapping = markedIn(mapping, "000010 VOTE S1 enters term ", "T3", " after 5 ms", "term");
    mapping = markedIn(mapping, "000030 VOTE S1 -> ", "S2", " asks", "to");
    mapping = markedIn(mapping, "000040 VOTE S2 <- ", "S1", " asked", "from");
    mapping = markedIn(mapping, "000050 VOTE S2 Follower->", "Candidate", "", "role");
    mapping = markedIn(mapping, "000070 LOG1 S2 has queue=", "7", "", "queue");
    mapping = markedIn(mapping, "000080 LOG1 S2 backs -", "1", "", "vote");
    const auto run = runOfText(text, mappingText(mapping));
    EXPECT_THAT(nodesOfRun(run), ElementsAre("S1", "S2"));
    EXPECT_THAT(arrowsOfRun(run), ElementsAre("S1:3 > S2:4"));
    EXPECT_EQ(lastStateOf(run, "S1"), "State{role unknown, term 3, queue none, votedFor none}");
    EXPECT_EQ(lastStateOf(run, "S2"), "State{role candidate, term 14, queue 7, votedFor none}");
}

TEST(ImportMarking, AColumnHoldsForAllLines)
{
    const std::string text = "x alpha 2026-03-01 14:05:09 one\ny beta 2026-03-01 14:05:11 two\n";
    Mapping mapping{.lines = {"^never"}};
    mapping = markedIn(mapping, "x ", "alpha", " 2026-03-01 14:05:09 one", "node");
    mapping = markedIn(mapping, "x alpha 2026-03-01 14:", "05", ":09 one", "time");
    mapping = markedIn(mapping, "x alpha 2026-03-01 14:05:09 ", "one", "", "text");
    const auto run = runOfText(text, mappingText(mapping));
    EXPECT_THAT(linesOfRun(run), ElementsAre("alpha one", "beta two"));
    EXPECT_EQ((*run.trace)[EventId(run.trace->size())].at, Instant(std::chrono::seconds(2)));
    EXPECT_EQ(assignWordMeaning(mapping, "a word", {"term", 2, 6}).error().message,
              "expected one number to be marked, found 'word'");
    EXPECT_FALSE(assignWordMeaning(mapping, "a word", {"no name", 2, 6}));
    EXPECT_FALSE(assignWordMeaning(mapping, "a word", {"node", 2, 60}));
}

TEST(ImportMarking, InJsonAValueBecomesAFieldAndAWordOfASentenceARule)
{
    Mapping mapping{.fields = {{"text", "msg"}}};
    mapping =
        markedIn(mapping, R"({"a": {"who": "n-)", "1", R"("}, "msg": "now in term 4"})", "node");
    mapping =
        markedIn(mapping, R"({"a": {"who": "n-1"}, "msg": "now in term )", "4", R"("})", "term");
    EXPECT_THAT(mapping.fields, Contains(MeaningAssignment{"node", "a.who"}));
    EXPECT_EQ(lastStateOf(runOfText(R"({"msg": "is in term 6", "a": {"who": "b"}})"
                                    "\n"
                                    R"({"msg": "in term 7", "a": {"who": "b"}})",
                                    mappingText(mapping)),
                          "b"),
              "State{term 7}");
}

TEST(ImportMarking, SamplesShowEachKindOfLineOnce)
{
    const auto inputs = logFiles(
        {"a.log", "000001 INFO S1 has [1]\n000002 INFO S2 has [1 2]\nodd\n000003 INFO S2 waits\n"});
    const auto found = sampleLines(inputs, proposeMapping(inputs), 2).value();
    ASSERT_EQ(found.size(), 2U);
    EXPECT_EQ(found[0].alike, 2U);
    EXPECT_EQ(found[1].line, 3U);
    EXPECT_FALSE(found[1].understood);
}

} // namespace
} // namespace lightcone::real::logs
