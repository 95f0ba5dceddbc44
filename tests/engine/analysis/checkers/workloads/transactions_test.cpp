#include "tests/engine/analysis/checkers/workloads/written.h"

#include <fmt/format.h>

namespace lightcone::analysis::checkers {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct WrittenTransaction
{
    WrittenTransaction(const char* given, const char* ending = "ok",
                       std::optional<std::size_t> by = {})
        : steps(given)
        , type(ending)
        , process(by)
    {
    }

    std::string steps;
    std::string type;
    std::optional<std::size_t> process; ///< otherwise one of its own
};

using Written = std::vector<WrittenTransaction>;

/// All begin before the first one ends, unless they run `inTurn`.
std::string historyOf(const Written& transactions, bool inTurn = false)
{
    std::string text;
    std::string ends;
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        const auto line = [&](const std::string& type) {
            return fmt::format("{{:process {} :type :{} :f :txn :value [{}]}}\n",
                               transactions[i].process.value_or(i), type, transactions[i].steps);
        };
        text += line("invoke");
        (inTurn ? text : ends) += line(transactions[i].type);
    }
    return text + ends;
}

CheckedHistory checkedUnder(Isolation isolation, const Written& transactions, bool inTurn = false)
{
    const auto text = historyOf(transactions, inTurn);
    const bool lists = text.find(":append") != std::string::npos;
    return checkedAs(text, {lists ? "txn-list-append" : "txn-rw-register", isolation});
}

struct AnomalyCase
{
    std::string name;
    Isolation from; ///< the weakest models that forbid it
    Written transactions;
    std::vector<std::string> steps;
    bool inTurn = false;
};

void expectFoundFromItsModelOn(const std::vector<AnomalyCase>& cases)
{
    for (const auto& each : cases) {
        SCOPED_TRACE(each.name + "\n" + historyOf(each.transactions));
        for (const auto model : allIsolations()) {
            const auto checked = checkedUnder(model, each.transactions, each.inTurn);
            EXPECT_FALSE(implies(checked.verdict.holding, each.from));
            if (!implies(model, each.from)) {
                EXPECT_EQ(anomaliesOf(checked), "") << nameOf(model);
            } else if (each.name.ends_with("-process")
                       && implies(model, Isolation::StrongReadUncommitted)) {
                EXPECT_NE(anomaliesOf(checked), "") << nameOf(model); // real time finds it
            } else {
                EXPECT_EQ(stepsOf(checked, each.name), each.steps) << nameOf(model);
            }
        }
    }
}

TEST(Cycles, OfListsAreNamedAndExplained)
{
    using enum Isolation;
    expectFoundFromItsModelOn({
        {"G0",
         ReadUncommitted,
         {"[:append 1 10] [:append 2 10]", "[:append 1 20] [:append 2 20]",
          "[:r 1 [10 20]] [:r 2 [20 10]]"},
         {"T1 appended 10 to key 1, and T2 appended 20 after it",
          "T2 appended 20 to key 2, and T1 appended 10 after it"}},
        {"G1c",
         ReadCommitted,
         {"[:append 1 10] [:r 2 [20]]", "[:append 2 20] [:r 1 [10]]"},
         {"T1 appended 10 to key 1, and T2 read it", "T2 appended 20 to key 2, and T1 read it"}},
        {"G-single",
         SnapshotIsolation | RepeatableRead,
         {"[:append 1 10] [:append 2 20]", "[:r 1 [10]] [:r 2 nil]"},
         {"T1 appended 10 to key 1, and T2 read it",
          "T2 read key 2 without 20, which T1 appended"}},
        {"G-nonadjacent",
         SnapshotIsolation | RepeatableRead,
         {"[:append 1 10]", "[:r 1 [10]] [:r 2 []]", "[:append 2 20]", "[:r 2 [20]] [:r 1 []]"},
         {"T1 appended 10 to key 1, and T2 read it", "T2 read key 2 without 20, which T3 appended",
          "T3 appended 20 to key 2, and T4 read it",
          "T4 read key 1 without 10, which T1 appended"}},
        {"G2",
         RepeatableRead,
         {"[:r 1 nil] [:append 2 20]", "[:r 2 nil] [:append 1 10]"},
         {"T1 read key 1 without 10, which T2 appended",
          "T2 read key 2 without 20, which T1 appended"}},
        {"G-single-realtime",
         StrongSnapshotIsolation,
         {"[:append 1 10]", "[:append 2 20]", "[:r 1 nil]"},
         {"T1 ended before T2 began", "T2 read key 1 without 10, which T1 appended"},
         true},
        {"G0-realtime",
         StrongReadUncommitted,
         {"[:append 1 10]", "[:append 1 20]", "[:r 1 [20 10]]"},
         {"T1 ended before T2 began", "T2 appended 20 to key 1, and T1 appended 10 after it"},
         true},
        {"G0",
         ReadUncommitted,
         {"[:append 1 10] [:append 2 10]", "[:append 1 20] [:append 2 20]",
          "[:r 1 [10 20]] [:r 2 [20]]"},
         {"T1 appended 10 to key 1, and T2 appended 20 after it",
          "T2 appended 20 to key 2, and a read has it without 10, which T1 appended"}},
        {"G-single-process",
         StrongSessionSnapshotIsolation,
         {"[:append 1 10]", {"[:r 1 nil]", "ok", 0}},
         {"T1 ended before its process began T2", "T2 read key 1 without 10, which T1 appended"},
         true},
        {"G1c-process",
         StrongSessionReadCommitted,
         {"[:r 1 [10]]", {"[:append 1 10]", "ok", 0}},
         {"T1 ended before its process began T2", "T2 appended 10 to key 1, and T1 read it"},
         true},
    });
}

TEST(Cycles, OfRegistersFollowFromWhatAWriterRead)
{
    using enum Isolation;
    expectFoundFromItsModelOn({
        {"G0",
         ReadUncommitted,
         {"[:w 1 10] [:r 2 20] [:w 2 21]", "[:w 2 20] [:r 1 10] [:w 1 11]"},
         {"T1 wrote 10 to key 1, and T2 replaced it with 11",
          "T2 wrote 20 to key 2, and T1 replaced it with 21"}},
        {"cyclic-versions",
         ReadUncommitted,
         {"[:r 1 20] [:w 1 10]", "[:r 1 10] [:w 1 20]"},
         {"T1 wrote 10 to key 1, and T2 replaced it with 20",
          "T2 wrote 20 to key 1, and T1 replaced it with 10"}},
        {"G1c",
         ReadCommitted,
         {"[:w 1 10] [:r 2 20]", "[:w 2 20] [:r 1 10]"},
         {"T1 wrote 10 to key 1, and T2 read it", "T2 wrote 20 to key 2, and T1 read it"}},
        {"G-single",
         SnapshotIsolation | RepeatableRead,
         {"[:w 1 10]", "[:r 1 10] [:w 1 11] [:w 2 20]", "[:r 1 10] [:r 2 20]"},
         {"T1 wrote 20 to key 2, and T2 read it",
          "T2 read 10 from key 1, and missed 11, which T1 wrote"}},
        {"G2",
         RepeatableRead,
         {"[:r 1 nil] [:w 2 20]", "[:r 2 nil] [:w 1 10]"},
         {"T1 read nil from key 1, and missed 10, which T2 wrote",
          "T2 read nil from key 2, and missed 20, which T1 wrote"}},
    });
}

TEST(Reads, OfListsShowAnomaliesWithoutACycle)
{
    using enum Isolation;
    expectFoundFromItsModelOn({
        {"duplicate-elements",
         ReadUncommitted,
         {"[:append 1 10]", "[:r 1 [10 10]]"},
         {"T1 read [10 10] from key 1"}},
        {"garbage-read",
         ReadUncommitted,
         {"[:append 1 10]", "[:r 1 [10 99]]"},
         {"T1 read [10 99] from key 1"}},
        {"G1a",
         ReadCommitted,
         {{"[:append 1 10]", "fail"}, "[:r 1 [10]]"},
         {"T1 appended 10 to key 1, and failed", "T2 read [10] from key 1"}},
        {"G1b",
         ReadCommitted,
         {"[:append 1 10] [:append 1 11]", "[:r 1 [10]]"},
         {"T1 appended 10 to key 1, and then 11", "T2 read [10] from key 1"}},
        {"dirty-update",
         ReadCommitted,
         {{"[:append 1 10]", "fail"}, "[:append 1 20]", "[:r 1 [10 20]]"},
         {"T1 appended 10 to key 1, and failed", "T2 appended 20 to key 1 after it"}},
        {"incompatible-order",
         ReadCommitted,
         {"[:append 1 10]", "[:append 1 20]", "[:r 1 [20]]", "[:r 1 [10 20]]"},
         {"T1 read [20] from key 1", "T2 read [10 20] from key 1"}},
        {"future-read", ReadCommitted, {"[:r 1 [10]] [:append 1 10]"}, {"T1 read [10] from key 1"}},
        {"internal",
         ReadAtomic,
         {"[:r 1 nil] [:append 1 10] [:r 1 nil]"},
         {"T1 read [] from key 1", "T1 appended 10 to key 1", "T1 read [] from key 1"}},
        {"lost-update",
         SnapshotIsolation | RepeatableRead,
         {"[:r 1 nil] [:append 1 10]", "[:r 1 nil] [:append 1 20]"},
         {"T1 read [] from key 1, and then appended 10",
          "T2 read [] from key 1, and then appended 20"}},
    });
}

TEST(Reads, OfRegistersShowAnomaliesWithoutACycle)
{
    using enum Isolation;
    expectFoundFromItsModelOn({
        {"G1a",
         ReadCommitted,
         {{"[:w 1 10]", "fail"}, "[:r 1 10]"},
         {"T1 wrote 10 to key 1, and failed", "T2 read 10 from key 1"}},
        {"G1b",
         ReadCommitted,
         {"[:w 1 10] [:w 2 20] [:w 1 11]", "[:r 1 10]"},
         {"T1 wrote 10 to key 1, and then 11", "T2 read 10 from key 1"}},
        {"internal",
         ReadAtomic,
         {"[:w 1 10] [:r 1 nil]"},
         {"T1 wrote 10 to key 1", "T1 read nil from key 1"}},
        {"lost-update",
         SnapshotIsolation | RepeatableRead,
         {"[:w 1 5]", "[:r 1 5] [:w 1 10]", "[:r 1 5] [:w 1 20]"},
         {"T1 read 5 from key 1, and then wrote 10", "T2 read 5 from key 1, and then wrote 20"}},
    });
}

TEST(Transactions, WithAnUnknownEndMayHappenLateOrNever)
{
    const auto strict = Isolation::StrictSerializable;
    const WrittenTransaction unknown{"[:append 1 10] [:r 2 nil]", "info"};
    EXPECT_EQ(anomaliesOf(checkedUnder(strict, {"[:append 2 5]", unknown, "[:r 1 nil]"}, true)),
              "");
    EXPECT_EQ(anomaliesOf(checkedUnder(strict, {unknown, "[:r 1 nil]", "[:r 1 [10]]"}, true)), "");
    EXPECT_EQ(anomaliesOf(checkedUnder(strict, {unknown, "[:r 1 [10]]", "[:r 1 nil]"}, true)),
              "G-single-realtime");
}

TEST(Transactions, AreUndecidedWithoutEvidence)
{
    const auto alone = checkedUnder(Isolation::Serializable, {"[:w 1 10]", "[:w 2 20]"});
    EXPECT_EQ(alone.verdict.undecided, "no transaction depends on another one");
    const auto twice = checkedUnder(Isolation::Serializable, {"[:w 1 10]", "[:w 1 10]"});
    EXPECT_THAT(twice.verdict.undecided, HasSubstr("10 is written to key 1 twice"));
    EXPECT_EQ(anomaliesOf(twice), "");
}

TEST(Transactions, BeginWithTheSimplestAnomalyAndInferNoOrderFromReadsThatDisagree)
{
    const Written diverged{"[:append 1 10] [:r 1 [10]] [:append 2 10]",
                           "[:append 1 20] [:r 1 [20]] [:append 2 20] [:r 2 [10 20]]"};
    const auto checked = checkedUnder(Isolation::SnapshotIsolation, diverged, true);
    EXPECT_EQ(checked.verdict.violations.at(0).explanation.anomaly, "incompatible-order");
    EXPECT_EQ(anomaliesOf(checked), "G-single incompatible-order");
    const auto verdicts = checked.verdicts();
    EXPECT_EQ(std::ranges::find(verdicts, "no long fork (G-nonadjacent)", &Verdict::rule)->text,
              "another anomaly can hide its breach");
    EXPECT_EQ(anomaliesOf(checkedUnder(Isolation::ReadUncommitted, diverged, true)), "");
    const auto two = checkedUnder(Isolation::Serializable,
                                  {"[:w 1 1] [:r 2 1]", "[:w 2 1] [:r 3 1]", "[:w 3 1] [:r 1 1]",
                                   "[:r 4 nil] [:w 5 1]", "[:r 5 nil] [:w 4 1]"});
    EXPECT_EQ(anomaliesOf(two), "G1c G2");
    EXPECT_EQ(two.verdict.violations.at(0).explanation.anomaly, "G2");
}

TEST(Transactions, WithAFracturedReadPassAsReadAtomicOnlyWithARemark)
{
    for (const auto& fractured :
         std::vector<Written>{{"[:append 1 10] [:append 2 20]", "[:r 1 [10]] [:r 2 nil]"},
                              {"[:w 1 10] [:w 2 20]", "[:r 2 nil] [:r 1 10]"},
                              {"[:w 2 5]", "[:w 1 10] [:r 2 5] [:w 2 20]", "[:r 1 10] [:r 2 5]"}}) {
        const auto verdict = checkedUnder(Isolation::ReadAtomic, fractured).verdict;
        EXPECT_TRUE(verdict.violations.empty());
        EXPECT_THAT(verdict.remarks.at(0).text,
                    HasSubstr("read 10 from key 1, and missed 20 of key 2"));
        EXPECT_EQ(nameOf(verdict.holding), "strong-read-committed");
    }
    const auto lost =
        checkedUnder(Isolation::ReadAtomic, {"[:r 1 nil] [:w 1 10]", "[:r 1 nil] [:w 1 20]"});
    EXPECT_TRUE(lost.verdict.remarks.empty());
    EXPECT_EQ(nameOf(lost.verdict.holding), "read-atomic,strong-read-committed");
}

TEST(Transactions, GetARemarkForWhatElleLetsPassInRegisters)
{
    const auto checked =
        checkedUnder(Isolation::Serializable, {"[:r 1 10] [:w 1 10]", "[:r 1 10] [:r 2 99]"});
    EXPECT_EQ(anomaliesOf(checked), "");
    EXPECT_EQ(checked.verdict.holding, Isolation::None);
    ASSERT_EQ(checked.verdict.remarks.size(), 2U);
    EXPECT_THAT(checked.verdict.remarks[0].text, HasSubstr("first 99 from key 2"));
    EXPECT_THAT(checked.verdict.remarks[1].text, HasSubstr("own later write"));
}

TEST(Transactions, ShowTenOfAKindAndCountTheRest)
{
    Written transactions{{"[:append 1 10]", "fail"}};
    transactions.resize(26, "[:r 1 [10]]");
    const auto checked = checkedUnder(Isolation::ReadCommitted, transactions);
    EXPECT_EQ(checked.verdict.violations.size(), 10U);
    ASSERT_EQ(checked.verdict.remarks.size(), 1U);
    EXPECT_EQ(checked.verdict.remarks[0].text, "G1a was found 25 times, and 10 are shown");
}

TEST(Transactions, MustBeAnsweredWithTheirOwnWrites)
{
    for (const auto* answer : {"nil", "[[:append 1 11]]", "[[:r 1 7] [:append 1 10]]", "[[:r]]"}) {
        const auto text = fmt::format("{{:process 0 :type :invoke :value [[:r 1] [:append 1 10]]}}"
                                      "{{:process 0 :type :ok :value {}}}",
                                      answer);
        EXPECT_EQ(anomaliesOf(checkedAs(text, {})), "form") << answer;
    }
}

TEST(Transactions, ShowAShortCycleOfALargeKnot)
{
    // A ring of 200 that read each other, in which two also read each other directly.
    std::vector<std::string> steps;
    for (int i = 0; i < 200; ++i) {
        steps.push_back(fmt::format("[:w {} 1] [:r {} 1]", i, (i + 1) % 200));
    }
    steps[151] += " [:r 150 1]";
    Written transactions;
    for (const auto& each : steps) {
        transactions.emplace_back(each.c_str());
    }
    EXPECT_THAT(stepsOf(checkedUnder(Isolation::ReadCommitted, transactions), "G1c"),
                ElementsAre("T1 wrote 1 to key 150, and T2 read it",
                            "T2 wrote 1 to key 151, and T1 read it"));
}

TEST(Models, AreNamedWithoutThoseThatOthersImply)
{
    EXPECT_EQ(isolationOf("serializable, read-committed").value(), Isolation::Serializable);
    for (const auto& [given, name] : std::map<std::string, std::string>{
             {"PL-SI,PL-2.99,PL-2", "repeatable-read,snapshot-isolation"},
             {"read-atomic,strong-session-PL-1", "read-atomic,strong-session-read-uncommitted"},
             {"strong-PL-2,strong-session-read-committed,PL-1", "strong-read-committed"},
             {"conflict-serializable,PL-3,read-atomic", "serializable"},
             {"strong-serializable", "strict-serializable"},
             {"PL-SS,strong-session-serializable", "strict-serializable"}}) {
        EXPECT_EQ(nameOf(isolationOf(given).value()), name);
        EXPECT_EQ(isolationOf(name).value(), isolationOf(given).value());
    }
    for (const auto* names : {"cursor-stability", "", "serializable,", "serializable,causal"}) {
        const auto refused = isolationOf(names);
        ASSERT_FALSE(refused) << names;
        EXPECT_THAT(refused.error().message, HasSubstr("expected read-uncommitted, read-comm"));
    }
}

} // namespace
} // namespace lightcone::analysis::checkers
