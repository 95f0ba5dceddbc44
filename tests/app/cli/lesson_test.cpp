#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace lightcone::cli {

namespace {

using testing::HasSubstr;

class LessonVerb : public CliTest
{
protected:
    LessonVerb()
    {
        put("lesson.scenario",
            "# Who leads?\n# Three nodes choose.\ncluster raft nodes=3 seed=7\n"
            "say \"Three nodes wait.\"\n"
            "ask \"Is there a leader soon?\" choices Yes | No answer Yes\n"
            "  when any(role == leader) within 2s because \"A timer runs out.\"\n"
            "until any(role == leader) within 2s\nsay \"There it is.\" about leader\n");
        put("lesson.zh_CN.txt",
            "Who leads?\n= 谁来领导？\nThree nodes wait.\n= 三个节点在等待。\n"
            "A timer runs out.\n= 计时器到期了。\n");
    }
};

TEST_F(LessonVerb, PrintsWhenEachTextComesAndHowLongItStands)
{
    const auto outcome = cli("lesson " + at("lesson.scenario"));
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("Who leads?\n"));
    EXPECT_THAT(outcome.out, HasSubstr("  0:00     2 s  text      Three nodes wait.\n"));
    EXPECT_THAT(outcome.out, HasSubstr("question  Is there a leader soon?\n"));
    EXPECT_THAT(outcome.out, HasSubstr("answer    A timer runs out.\n"));
    EXPECT_THAT(outcome.out, HasSubstr("in total, with 4 texts. The longest wait is "));
}

TEST_F(LessonVerb, WritesTheDocumentedJson)
{
    const auto outcome = cli("lesson --json " + at("lesson.scenario"));
    ASSERT_EQ(outcome.status, 0) << outcome.err;
    const auto telling = boost::json::parse(outcome.out);
    const auto& texts = telling.at("texts").as_array();
    ASSERT_EQ(texts.size(), 4U);
    EXPECT_EQ(texts[0].at("text"), "Three nodes wait.");
    EXPECT_DOUBLE_EQ(texts[0].at("seconds").to_number<double>(), 1.9);
    double reading = 0;
    for (const auto& text : texts) {
        reading += text.at("seconds").to_number<double>();
    }
    EXPECT_GT(telling.at("seconds").to_number<double>(), reading);
    EXPECT_LE(telling.at("longestWait").to_number<double>(), 3);
}

TEST_F(LessonVerb, TakesTheTextsOfATranslation)
{
    const auto outcome = cli("lesson --language zh_CN " + at("lesson.scenario"));
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("谁来领导？"));
    EXPECT_THAT(outcome.out, HasSubstr("三个节点在等待。"));
    EXPECT_THAT(outcome.out, HasSubstr("计时器到期了。"));
    EXPECT_THAT(outcome.out, HasSubstr("There it is.")) << "what is not translated stays";
    expectComplaint("lesson --language fr " + at("lesson.scenario"), "there is no translation");
}

TEST_F(LessonVerb, FailsWithItsRun)
{
    put("late.scenario",
        "cluster raft nodes=3\nrun 1s\nask \"Who?\" choices a | b answer a when any(up)\n");
    const auto outcome = cli("lesson " + at("late.scenario"));
    EXPECT_EQ(outcome.status, 1);
    EXPECT_THAT(outcome.err, HasSubstr("late.scenario:3: nothing decides the question \"Who?\""));
    EXPECT_THAT(outcome.out, HasSubstr("question  Who?"));
    EXPECT_EQ(cli("run " + at("late.scenario")).status, 1);
}

TEST_F(LessonVerb, ComplainsAboutWrongUsage)
{
    expectComplaint("lesson", "expected one scenario file");
    expectComplaint("lesson " + at("nowhere.scenario"), "nowhere.scenario");
    put("typo.scenario", "cluster raft\nsay \"a\" abot n1\n");
    expectComplaint("lesson " + at("typo.scenario"), "typo.scenario:2:9: expected 'about'");
}

TEST_F(LessonVerb, ChecksTheOffersAndGradesASession)
{
    const std::string lesson = "# Crash\n# task: Crash n2.\n#   goal: n2.crashed\n"
                               "#   solution: crash n1\ncluster raft nodes=3\nrun 1ms\n";
    put("task.scenario", lesson);
    const auto offers = cli("lesson --offers " + at("task.scenario"));
    EXPECT_EQ(offers.status, 1);
    EXPECT_THAT(offers.err,
                HasSubstr("the task \"Crash n2.\": its solution does not reach its goal"));

    const auto graded = [&](const std::string& session) {
        put("student.scenario", session);
        return cli("lesson " + at("task.scenario") + " --session " + at("student.scenario"));
    };
    const auto right = graded(lesson + "at #40 crash n2\nat #60 stop\n");
    EXPECT_EQ(right.status, 0) << right.err;
    EXPECT_THAT(right.out, testing::StartsWith("solved      Crash n2. (at "));
    const auto wrong = graded(lesson + "at #40 crash n3\nat #60 stop\n");
    EXPECT_EQ(wrong.status, 1);
    EXPECT_EQ(wrong.out, "not solved  Crash n2. ('n2.crashed' is missing)\n");
    EXPECT_EQ(graded("cluster raft nodes=5\n").status, 2);

    const std::string lasting = "# Crash\n# task: Crash n2.\n#   goal: n2.crashed\n#   for: 5s\n"
                                "cluster raft nodes=3\nrun 1ms\n";
    put("task.scenario", lasting);
    EXPECT_THAT(graded(lasting + "at #40 crash n2\nat #60 stop\n").out,
                HasSubstr("ends before the goal has held for 5 s"));
}

TEST_F(LessonVerb, GradesAFolderAsATable)
{
    const std::string lesson =
        "# Crash\n# task: Crash n2.\n#   goal: n2.crashed\n#   else: It runs.\n"
        "cluster raft nodes=3\nrun 1ms\n"
        "ask \"Sure?\" choices \"Yes\" | \"No\" answer \"Yes\"\n";
    std::filesystem::create_directory(folder / "class");
    put("class/lesson.scenario", lesson);
    put("class/a.scenario", lesson + "at #41 crash n2\nat #61 stop\n#: answer 1 Yes\n");
    put("class/b.scenario", lesson + "at #41 crash n3\nat #61 stop\n#: answer 1 =1+1\n");
    put("class/c.scenario", "nonsense\n");
    const auto command = "lesson " + at("class/lesson.scenario") + " --session ";
    put("class/d.scenario.txt", lesson + "at #41 crash n2\nat #61 stop\n#: answer 1 No\n");
    put("class/notes.txt", "Anna was ill.\n");
    const auto table = cli(command + at("class") + " --csv");
    EXPECT_THAT(table.err, HasSubstr("notes.txt: warning: not graded"));
    EXPECT_THAT(table.out,
                testing::EndsWith(at("class/d.scenario.txt") + ",1,0,solved,,No,no,\r\n"));
    EXPECT_EQ(table.status, 2);
    EXPECT_THAT(
        table.out,
        testing::StartsWith("file,tasks solved,answers right,task 1: Crash n2.,task 1 reason,"
                            "question 1: Sure?,question 1 right,error\r\n"
                            + at("class/a.scenario") + ",1,1,solved,,Yes,yes,\r\n"
                            + at("class/b.scenario") + ",0,0,not solved,It runs.,'=1+1,no,\r\n"
                            + at("class/c.scenario") + ",,,,,,,"));
    const auto two =
        cli(command + at("class/a.scenario") + " " + at("class/b.scenario") + " --json");
    EXPECT_EQ(two.status, 1);
    const auto sessions = boost::json::parse(two.out).at("sessions").as_array();
    ASSERT_EQ(sessions.size(), 2U);
    EXPECT_EQ(sessions[0].at("tasks").at(0).at("solved"), true);
    EXPECT_EQ(sessions[1].at("answers").at(0).at("answer"), "=1+1");
    EXPECT_EQ(cli("lesson --session " + at("class/a.scenario") + " " + at("class/lesson.scenario"))
                  .status,
              0);
    expectComplaint("lesson " + at("class/lesson.scenario") + " --csv", "--csv needs --session");
}

TEST_F(LessonVerb, TheOffersWarnOfARenameThatMatchesNothing)
{
    put("right.scenario", "cluster raft\nrename word \"crashed\" \"off\"\nsay \"a\"\n");
    EXPECT_EQ(cli("lesson --offers " + at("right.scenario")).err, "");
    put("wrong.scenario", "cluster raft\nrename word \"crashd\" \"off\"\nsay \"a\"\n");
    const auto offers = cli("lesson --offers " + at("wrong.scenario"));
    EXPECT_EQ(offers.status, 0);
    EXPECT_THAT(offers.err, testing::AllOf(HasSubstr("wrong.scenario:2:"), HasSubstr("crashd")));
    EXPECT_EQ(cli("lesson " + at("wrong.scenario")).err, "");
}

TEST_F(LessonVerb, ATypoFailsTheOffersAndWarnsElsewhere)
{
    put("typo.scenario",
        "# T\n# task: Stop n2.\n#   goal: n2.crashed\n#   hnit: Click.\ncluster raft\nsay \"a\"\n");
    const auto offers = cli("lesson --offers " + at("typo.scenario"));
    EXPECT_EQ(offers.status, 1);
    EXPECT_THAT(offers.err, HasSubstr("typo.scenario:4: a task has no part 'hnit'"));
    for (const std::string verb : {"run ", "lesson ", "export --to html "}) {
        const auto outcome = cli(verb + at("typo.scenario"));
        EXPECT_EQ(outcome.status, 0) << verb;
        EXPECT_THAT(outcome.err, HasSubstr("typo.scenario:4: warning: a task has no part")) << verb;
    }
}

TEST_F(LessonVerb, ExportsWarnOfAFailedLineAndCanLeaveSolutionsOut)
{
    std::filesystem::create_directory(folder / "course");
    put("course/a.scenario",
        "# T\n# task: Stop n2.\n#   goal: n2.crashed\n#   solution: crash n2; run 77ms\n"
        "cluster raft\nsay \"a\"\nexpect n1.crashed\n");
    for (const std::string format : {"html", "scenario"}) {
        const auto command = "export " + at("course/a.scenario") + " --to " + format;
        const auto whole = cli(command);
        EXPECT_EQ(whole.status, 0);
        EXPECT_THAT(whole.err, HasSubstr("a.scenario:7: warning: 'expect n1.crashed'"));
        EXPECT_NE(whole.out.find("run 77ms"), std::string::npos) << format;
        const auto handout = cli(command + " --no-solutions").out;
        EXPECT_NE(handout.find("Stop n2."), std::string::npos) << format;
        EXPECT_EQ(handout.find("run 77ms"), std::string::npos) << format;
    }
    cli("export --course " + at("course") + " --to html --no-solutions -o " + at("site"));
    EXPECT_NE(read("site/a.html").find("Stop n2."), std::string::npos);
    EXPECT_EQ(read("site/a.html").find("run 77ms"), std::string::npos);
    expectComplaint("export " + at("course/a.scenario") + " --to json --no-solutions",
                    "needs --to");
}

} // namespace

} // namespace lightcone::cli
