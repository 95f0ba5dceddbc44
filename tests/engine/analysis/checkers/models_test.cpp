#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/edn.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/core/dice.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <vector>

/// Texts, mutexes and transactions, compared with a search of all orders.
namespace lightcone::analysis::checkers {
namespace {

using testing::HasSubstr;

/// The objects' values, by name.
using Held = std::map<std::string, Datum>;

/// A transaction's step: [:read x 1].
struct TxnStep
{
    bool writes = false;
    std::string reg;
    Datum value{};
};

std::vector<TxnStep> stepsOf(const Operation& operation)
{
    std::vector<TxnStep> steps;
    const auto list = history::edn::Reader(*operation.value).next();
    for (const auto& step : (*list)->children) {
        const auto& value = step.children[2];
        steps.push_back(
            {step.children[0].text == "w", history::edn::toText(step.children[1]),
             value.kind == history::edn::Kind::Nil ? Datum() : Datum(history::edn::toText(value))});
    }
    return steps;
}

std::string txnText(const std::vector<TxnStep>& steps)
{
    std::string text = "[";
    for (const auto& step : steps) {
        text += (text.size() > 1 ? " " : "") + std::string(step.writes ? "[:w " : "[:r ") + step.reg
            + " " + (step.value ? step.value->str() : "nil") + "]";
    }
    return text + "]";
}

/// Performs an operation in the simplest way. Returns false if its known answer would differ.
bool perform(const Operation& operation, bool reported, Held& held)
{
    auto& object = held[""];
    switch (operation.action) {
    case Action::Read:
        return !reported
            || plainTextOf(object.value_or("")) == plainTextOf(operation.value.value_or(""));
    case Action::Write:
        object = operation.value;
        return true;
    case Action::Append:
        object = "\"" + plainTextOf(object.value_or("")) + plainTextOf(*operation.value) + "\"";
        return true;
    case Action::Acquire:
    case Action::Release: {
        const bool fits = object.has_value() == (operation.action == Action::Release);
        object = operation.action == Action::Acquire ? Datum("held") : Datum();
        return fits;
    }
    case Action::Transaction:
        for (const auto& step : stepsOf(operation)) {
            if (step.writes) {
                held[step.reg] = step.value;
            } else if (reported && held[step.reg] != step.value) {
                return false;
            }
        }
        return true;
    default:
        return false;
    }
}

/// Tries every order of the answers up to a position.
class EveryModelOrder
{
public:
    EveryModelOrder(const History& history, std::uint64_t until)
        : m_until(until)
    {
        for (const auto& operation : history.operations()) {
            if (operation.invoked <= until && operation.ending != OperationStatus::Failed) {
                m_operations.push_back(operation);
            }
        }
        m_placed.resize(m_operations.size());
    }

    bool exists(const Held& held = {})
    {
        auto firstEnd = Operation::never;
        for (std::size_t i = 0; i < m_operations.size(); ++i) {
            firstEnd = m_placed[i] ? firstEnd : std::min(firstEnd, endOf(i));
        }
        for (std::size_t i = 0; firstEnd != Operation::never && i < m_operations.size(); ++i) {
            auto after = held;
            if (m_placed[i] || m_operations[i].invoked > firstEnd
                || !perform(m_operations[i], endOf(i) != Operation::never, after)) {
                continue;
            }
            m_placed[i] = true;
            const bool found = exists(after);
            m_placed[i] = false;
            if (found) {
                return true;
            }
        }
        return firstEnd == Operation::never;
    }

private:
    [[nodiscard]] std::uint64_t endOf(std::size_t place) const
    {
        const auto end = m_operations[place].ended();
        return end <= m_until ? end : Operation::never;
    }

    std::uint64_t m_until;
    std::vector<Operation> m_operations;
    std::vector<bool> m_placed;
};

/// Makes a history of a few processes on correct objects, with some false answers.
class RandomModelHistory
{
public:
    using Make = std::function<Operation(Dice&)>;
    using Lie = std::function<void(Dice&, Operation&)>;

    RandomModelHistory(Dice& dice, double lies, Make make, Lie lie)
        : m_dice(dice)
        , m_lies(lies)
        , m_make(std::move(make))
        , m_lie(std::move(lie))
    {
    }

    History run()
    {
        const auto maximum = 3 + m_dice.below(6);
        const auto processes = 2 + m_dice.below(3);
        for (std::uint64_t begun = 0, quiet = 0; quiet < 200; ++quiet) {
            const auto process = m_dice.below(processes);
            const auto running = m_running.find(process);
            if (running != m_running.end()) {
                goOn(process, running->second);
            } else if (begun < maximum && !m_retired.contains(process)) {
                auto operation = m_make(m_dice);
                operation.process = process;
                operation.at = tick();
                m_running[process] = {m_history.invoke(std::move(operation))};
                ++begun;
            }
        }
        m_history.setKeyed(false);
        return std::move(m_history);
    }

private:
    struct Running
    {
        std::size_t place = 0;
        bool happened = false;
        Datum answer{};
    };

    Instant tick() { return m_now += Duration(1); }

    void goOn(std::uint64_t process, Running& running)
    {
        auto operation = m_history.operations()[running.place];
        if (!running.happened && !m_dice.chance(0.1)) {
            auto after = m_held;
            const bool isMutex =
                operation.action == Action::Acquire || operation.action == Action::Release;
            if (isMutex && !perform(operation, true, after) && !m_dice.chance(m_lies)) {
                m_history.end(running.place, OperationStatus::Failed, tick());
                m_running.erase(process);
                return;
            }
            running.answer = answerOf(operation);
            perform(operation, false, m_held);
            running.happened = true;
            return;
        }
        if (!running.happened || m_dice.chance(0.1)) {
            m_history.end(running.place, OperationStatus::Unknown, tick());
            m_retired.insert(process);
        } else {
            operation.value = running.answer;
            if (m_dice.chance(m_lies)) {
                m_lie(m_dice, operation);
            }
            m_history.end(running.place, OperationStatus::Ok, tick(), operation.value);
        }
        m_running.erase(process);
    }

    Datum answerOf(const Operation& operation)
    {
        if (operation.action == Action::Read) {
            return m_held[""];
        }
        if (operation.action != Action::Transaction) {
            return operation.value;
        }
        auto held = m_held;
        auto steps = stepsOf(operation);
        for (auto& step : steps) {
            (step.writes ? held[step.reg] : step.value) = step.writes ? step.value : held[step.reg];
        }
        return txnText(steps);
    }

    Dice& m_dice;
    double m_lies;
    Make m_make;
    Lie m_lie;
    History m_history;
    Held m_held;
    Instant m_now{};
    std::map<std::uint64_t, Running> m_running;
    std::set<std::uint64_t> m_retired;
};

std::string writtenDown(const History& history)
{
    std::ostringstream out;
    writeJepsen(out, history);
    return out.str();
}

/// Judges many histories, and compares the results and the position from which no order is
/// possible.
void compareWithEveryOrder(ObjectModel model, const RandomModelHistory::Make& make,
                           const RandomModelHistory::Lie& lie)
{
    constexpr int rounds = 6'000;
    Dice dice(4711);
    std::map<VerdictStatus, int> seen;
    for (int round = 0; round < rounds; ++round) {
        const auto history = RandomModelHistory(dice, round % 3 == 0 ? 0.0 : 0.3, make, lie).run();
        const auto result = checkLinearizability(history, model);
        ASSERT_TRUE(result) << result.error().text();
        const bool exists = EveryModelOrder(history, Operation::never - 1).exists();
        ASSERT_EQ(result->status, exists ? VerdictStatus::Holds : VerdictStatus::Violated)
            << "round " << round << "\n"
            << writtenDown(history);
        ++seen[result->status];
        if (const auto* worst = result->worstKey(history); worst != nullptr) {
            const auto end = history.operations()[*worst->culprit].closed;
            ASSERT_FALSE(EveryModelOrder(history, end).exists()) << "round " << round << "\n"
                                                                 << writtenDown(history);
            ASSERT_TRUE(EveryModelOrder(history, end - 1).exists()) << "round " << round;
        }
    }
    EXPECT_GT(seen[VerdictStatus::Holds], rounds / 6);
    EXPECT_GT(seen[VerdictStatus::Violated], rounds / 20);
}

Operation operationOf(Action action, std::string name, Datum value = {})
{
    Operation operation;
    operation.action = action;
    operation.name = std::move(name);
    operation.value = std::move(value);
    return operation;
}

TEST(AppendModel, AgreesWithTryingEveryOrder)
{
    const auto piece = [](Dice& dice) {
        constexpr std::array pieces{"\"a\"", "\"b\"", "\"ab\"", "\"ba\""};
        return Datum(pieces.at(dice.below(pieces.size())));
    };
    compareWithEveryOrder(
        ObjectModel::Append,
        [&](Dice& dice) {
            const auto what = dice.below(8);
            return what < 3 ? operationOf(Action::Read, "get")
                : what < 7  ? operationOf(Action::Append, "append", piece(dice))
                            : operationOf(Action::Write, "put", piece(dice));
        },
        [&](Dice& dice, Operation& operation) {
            if (operation.action == Action::Read) {
                const auto text =
                    plainTextOf(operation.value.value_or("")) + plainTextOf(*piece(dice));
                operation.value = "\"" + text.substr(dice.below(2)) + "\"";
            }
        });
}

TEST(MutexModel, AgreesWithTryingEveryOrder)
{
    compareWithEveryOrder(
        ObjectModel::Mutex,
        [](Dice& dice) {
            return dice.chance(0.5) ? operationOf(Action::Acquire, "acquire")
                                    : operationOf(Action::Release, "release");
        },
        [](Dice&, Operation&) { });
}

TEST(MultiRegisterModel, AgreesWithTryingEveryOrder)
{
    const auto value = [](Dice& dice) { return Datum(std::to_string(dice.below(3))); };
    compareWithEveryOrder(
        ObjectModel::MultiRegister,
        [&](Dice& dice) {
            std::vector<TxnStep> steps;
            for (auto count = 1 + dice.below(3); count > 0; --count) {
                const bool writes = dice.chance(0.5);
                const auto* reg = dice.chance(0.5) ? ":x" : ":y";
                steps.push_back({writes, reg, writes ? value(dice) : Datum()});
            }
            return operationOf(Action::Transaction, "txn", txnText(steps));
        },
        [&](Dice& dice, Operation& operation) {
            auto steps = stepsOf(operation);
            auto& step = steps[dice.below(steps.size())];
            step.value = step.writes ? step.value : value(dice);
            operation.value = txnText(steps);
        });
}

LinearizabilityResult checkedText(const std::string& text, const History** shown = nullptr)
{
    static History history;
    auto read = history::readJepsen(text);
    EXPECT_TRUE(read) << read.error().text();
    history = std::move(*read);
    if (shown != nullptr) {
        *shown = &history;
    }
    auto result = checkLinearizability(history, simplestModelFor(history), {.steps = 1'000'000});
    EXPECT_TRUE(result) << result.error().text();
    return result ? std::move(*result) : LinearizabilityResult{};
}

TEST(AppendModel, KnowsTextsAndLists)
{
    const std::string texts = "{:process 0 :type :invoke :f :append :key 1 :value \"a\"}\n"
                              "{:process 0 :type :ok :f :append :key 1 :value \"a\"}\n"
                              "{:process 1 :type :invoke :f :append :key 1 :value \"bc\"}\n"
                              "{:process 2 :type :invoke :f :get :key 1 :value nil}\n"
                              "{:process 2 :type :ok :f :get :key 1 :value \"abc\"}\n"
                              "{:process 3 :type :invoke :f :get :key 2 :value nil}\n"
                              "{:process 3 :type :ok :f :get :key 2 :value \"\"}\n";
    EXPECT_EQ(checkedText(texts).status, VerdictStatus::Holds);
    const std::string lists = "{:process 0 :type :invoke :f :append :value 12}\n"
                              "{:process 0 :type :ok :f :append :value 12}\n"
                              "{:process 0 :type :invoke :f :append :value \"1 2\"}\n"
                              "{:process 0 :type :ok :f :append :value \"1 2\"}\n"
                              "{:process 2 :type :invoke :f :read}\n"
                              "{:process 2 :type :ok :f :read :value ";
    EXPECT_EQ(checkedText(lists + "[12 \"1 2\"]}").status, VerdictStatus::Holds);
    EXPECT_EQ(checkedText(lists + "(12 \"1 2\")}").status, VerdictStatus::Holds);
    EXPECT_EQ(checkedText(lists + "[1 2 \"1 2\"]}").status, VerdictStatus::Violated);
    EXPECT_EQ(checkedText(lists + "[12]}").status, VerdictStatus::Violated);
}

TEST(AppendModel, SaysWhereAValueIsNeitherTextNorList)
{
    const auto errorOf = [](const std::string& text) {
        const auto history =
            history::readJepsen("{:process 0 :type :invoke :f :append :value \"a\"}\n"
                                "{:process 0 :type :ok :f :append :value \"a\"}\n"
                                + text);
        const auto result = checkLinearizability(*history, simplestModelFor(*history));
        return result ? std::string("judged") : result.error().text();
    };
    EXPECT_EQ(errorOf("{:process 0 :type :invoke :f :write :value 5}"),
              "line 3: expected a string or a list in a history with :append, found 5");
    EXPECT_EQ(errorOf("{:process 0 :type :invoke :f :write :value \"b\"}\n"
                      "{:process 1 :type :invoke :f :write :value [1]}"),
              "line 4: expected a string, as at line 3, found [1]");
}

// A thousand concurrent appends have more orders than a search can try. The following read shows
// the only correct one.
TEST(AppendModel, AReadTellsTheOrderOfManyAppends)
{
    constexpr int clients = 1000;
    std::string text;
    std::string read;
    for (int i = 0; i < clients; ++i) {
        text += "{:process " + std::to_string(i) + " :type :invoke :f :append :value \"("
            + std::to_string(i) + ")\"}\n";
        read = "(" + std::to_string(i) + ")" + read;
    }
    for (int i = 0; i < clients; i += 2) {
        text += "{:process " + std::to_string(i) + " :type :ok :f :append}\n";
    }
    text += "{:process 5000 :type :invoke :f :read}\n{:process 5000 :type :ok :f :read :value \"";
    const auto result = checkedText(text + read + "\"}");
    EXPECT_EQ(result.status, VerdictStatus::Holds);
    EXPECT_EQ(result.keys.front().order.size(), clients + 1U);
    EXPECT_LT(result.steps, clients * clients + 0U);
    // The last append was answered, so there is no order without it.
    EXPECT_EQ(checkedText(text + read.substr(0, read.size() - 3) + "\"}").status,
              VerdictStatus::Violated);
}

TEST(MutexModel, TwoProcessesCannotHoldTheMutex)
{
    const History* history = nullptr;
    const auto result = checkedText("{:process 0 :type :invoke :f :acquire}\n"
                                    "{:process 0 :type :ok :f :acquire}\n"
                                    "{:process 1 :type :invoke :f :acquire}\n"
                                    "{:process 1 :type :ok :f :acquire}\n",
                                    &history);
    ASSERT_EQ(result.status, VerdictStatus::Violated);
    EXPECT_EQ(violationText(*history, result.keys.front()),
              "acquire, where the mutex could only have been held");
}

TEST(MultiRegisterModel, RegistersThatNoTransactionJoinsAreJudgedAlone)
{
    const History* history = nullptr;
    const auto result =
        checkedText("{:process 0 :type :invoke :f :txn :value [[:write :x 1] [:write :y 1]]}\n"
                    "{:process 0 :type :ok :f :txn :value [[:write :x 1] [:write :y 1]]}\n"
                    "{:process 1 :type :invoke :f :txn :value [[:write :z 1]]}\n"
                    "{:process 1 :type :ok :f :txn :value [[:write :z 1]]}\n"
                    "{:process 2 :type :invoke :f :txn :value [[:read :x nil] [:read :y nil]]}\n"
                    "{:process 2 :type :ok :f :txn :value [[:read :x 1] [:read :y nil]]}\n",
                    &history);
    ASSERT_EQ(result.keys.size(), 2U);
    EXPECT_EQ(result.keys[0].key, ":x :y");
    EXPECT_EQ(result.keys[0].status, VerdictStatus::Violated);
    EXPECT_EQ(result.keys[1].status, VerdictStatus::Holds);
    EXPECT_THAT(violationText(*history, result.keys[0]),
                HasSubstr("txn [[:read :x 1] [:read :y nil]] has no place in any order"));
}

TEST(MultiRegisterModel, SaysWhichTransactionItCannotRead)
{
    for (const auto* value : {"[[:append 1 2]]", "7", "nil", "[[:read :x]]"}) {
        const auto history = history::readJepsen("\n{:process 0 :type :invoke :f :txn :value "
                                                 + std::string(value) + "}");
        const auto result = checkLinearizability(*history, simplestModelFor(*history));
        ASSERT_FALSE(result) << value;
        EXPECT_EQ(result.error().line, 2U);
        EXPECT_THAT(result.error().message, HasSubstr("expected a transaction like"));
    }
}

// The history shows the initial values if it is complete.
TEST(InitialValues, AreFoundWhereTheyExplainAll)
{
    const auto startsOf = [](const std::string& text) {
        auto history = *history::readJepsen(text);
        const auto model = simplestModelFor(history);
        auto result = *checkLinearizability(history, model);
        EXPECT_EQ(result.status, VerdictStatus::Violated);
        findInitialValues(history, model, {}, result);
        std::string starts;
        for (const auto& key : result.keys) {
            for (const auto& [name, value] : key.possibleInitialValues) {
                starts += name + "=" + value->str() + " ";
                history.setInitial(name, value);
            }
        }
        EXPECT_EQ(checkLinearizability(history, model)->status,
                  starts.empty() ? VerdictStatus::Violated : VerdictStatus::Holds);
        return starts;
    };
    const std::string read = "{:process 0 :type :invoke :f :read}\n";
    const std::string write = "{:process 1 :type :invoke :f :write :value 1}\n"
                              "{:process 1 :type :ok :f :write :value 1}\n";
    EXPECT_EQ(startsOf(read + "{:process 0 :type :ok :f :read :value 0}\n" + write), "=0 ");
    EXPECT_EQ(startsOf(write + read + "{:process 0 :type :ok :f :read :value 0}"), "");
    EXPECT_EQ(startsOf("{:process 0 :type :invoke :f :cas :value [\"x\" [7 8]]}\n"
                       "{:process 0 :type :ok :f :cas :value [\"x\" [7 8]]}\n"),
              "\"x\"=7 ");
    EXPECT_EQ(startsOf("{:process 0 :type :invoke :f :release}\n"
                       "{:process 0 :type :ok :f :release}\n"),
              "=locked ");
    EXPECT_EQ(startsOf("{:process 0 :type :invoke :f :append :value \"b\"}\n"
                       "{:process 1 :type :invoke :f :get}\n"
                       "{:process 1 :type :ok :f :get :value \"a\"}\n"
                       "{:process 0 :type :ok :f :append :value \"b\"}\n"
                       "{:process 1 :type :invoke :f :get}\n"
                       "{:process 1 :type :ok :f :get :value \"ab\"}\n"),
              "=\"a\" ");
    EXPECT_EQ(startsOf("{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}\n"
                       "{:process 0 :type :ok :f :txn :value [[:r :x 0] [:r :y 5]]}\n"),
              ":x=0 :y=5 ");
}

} // namespace
} // namespace lightcone::analysis::checkers
