#include "engine/protocols/saga/script.h"
#include "engine/protocols/saga/script_lexer.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <utility>

namespace lightcone::protocols::saga {
namespace {

constexpr std::array<std::string_view, 20> keywords{
    "service", "saga",    "step",    "on",   "undo",  "pivot",    "retriable",
    "timeout", "retries", "backoff", "to",   "fails", "declines", "always",
    "add",     "take",    "set",     "read", "need",  "as"};

bool isKeyword(std::string_view word)
{
    return std::find(keywords.begin(), keywords.end(), word) != keywords.end() || word == "nothing";
}

/// Returns true for words such as "n1" and "c1", the default names of nodes and clients.
bool resemblesNodeName(std::string_view word)
{
    return word.size() > 1 && (word[0] == 'n' || word[0] == 'c')
        && word.find_first_not_of("0123456789", 1) == std::string_view::npos;
}

/// A recursive-descent parser for scripts. It throws its errors, and parseScript() catches them.
class Parser
{
public:
    explicit Parser(std::vector<Token> tokens)
        : m_tokens(std::move(tokens))
    {
    }

    Script parseAll()
    {
        while (!isAt(Token::Kind::End)) {
            if (acceptWord("service")) {
                service();
            } else if (acceptWord("saga")) {
                saga();
            } else {
                expected("service or saga");
            }
        }
        if (m_script.sagas.empty()) {
            expected(m_script.services.empty() ? "a service, such as: service cards balance=100"
                                               : "a saga, such as: saga trip step pay on "
                             + m_script.services.front().name + ": …");
        }
        return std::move(m_script);
    }

private:
    [[noreturn]] static void throwError(const Token& where, std::string message)
    {
        throw fail("script: " + std::move(message), 0, where.column);
    }

    [[noreturn]] void expected(const std::string& what) const
    {
        throwError(peek(), "expected " + what + ", found " + tokenLabel(peek()));
    }

    [[nodiscard]] const Token& peek() const { return m_tokens[m_at]; }
    [[nodiscard]] bool isAt(Token::Kind kind) const { return peek().kind == kind; }
    [[nodiscard]] bool isSymbol(std::string_view symbol) const
    {
        return isAt(Token::Kind::Symbol) && peek().text == symbol;
    }
    [[nodiscard]] bool isWord(std::string_view word) const
    {
        return isAt(Token::Kind::Name) && peek().text == word;
    }
    Token take() { return m_tokens[isAt(Token::Kind::End) ? m_at : m_at++]; }
    bool acceptWord(std::string_view word)
    {
        const bool found = isWord(word);
        m_at += found ? 1 : 0;
        return found;
    }
    bool acceptSymbol(std::string_view symbol)
    {
        const bool found = isSymbol(symbol);
        m_at += found ? 1 : 0;
        return found;
    }

    Token name(const std::string& what)
    {
        if (!isAt(Token::Kind::Name) || isKeyword(peek().text)) {
            expected(what);
        }
        return take();
    }

    template <class List>
    void checkLimit(const List& list, std::size_t maximum, const std::string& what) const
    {
        if (list.size() >= maximum) {
            throwError(peek(), "expected at most " + std::to_string(maximum) + " " + what);
        }
    }

    Amount number(const std::string& what)
    {
        const bool minus = acceptSymbol("-");
        const auto value = isAt(Token::Kind::Number) ? amountOf(peek().text) : std::nullopt;
        if (!value) {
            expected(what + " up to " + std::to_string(maxAmount));
        }
        take();
        return minus ? -*value : *value;
    }

    std::uint32_t count(const std::string& what, std::uint32_t low, std::uint32_t high)
    {
        const auto value = isAt(Token::Kind::Number) ? amountOf(peek().text) : std::nullopt;
        if (!value || *value < low || *value > high) {
            expected(what + " from " + std::to_string(low) + " to " + std::to_string(high));
        }
        take();
        return static_cast<std::uint32_t>(*value);
    }

    Duration duration(const std::string& what)
    {
        const auto value =
            isAt(Token::Kind::Measure) ? parseDuration(peek().text) : fail("no duration");
        if (!value || *value < std::chrono::microseconds(1) || *value > std::chrono::hours(24)) {
            expected(what + " from 1us to a day, such as 50ms");
        }
        take();
        return *value;
    }

    void service()
    {
        checkLimit(m_script.services, maxServices, "services");
        const auto token = name("a service's name");
        if (token.text == "orchestrator" || resemblesNodeName(token.text)) {
            throwError(token,
                       "expected a service's name, found " + tokenLabel(token)
                           + ", which is a node's");
        }
        for (const auto& each : m_script.services) {
            if (each.name == token.text) {
                throwError(token, "there are two services called " + tokenLabel(token));
            }
        }
        ServicePlan plan{std::string(token.text), {}};
        while (isAt(Token::Kind::Name) && !isKeyword(peek().text)) {
            const auto key = take();
            if (!acceptSymbol("=")) {
                expected("'=' and a number after " + tokenLabel(key));
            }
            if (!plan.data.emplace(key.text, number("a number")).second) {
                throwError(key, tokenLabel(key) + " is given twice");
            }
        }
        acceptSymbol(";");
        m_script.services.push_back(std::move(plan));
    }

    void saga()
    {
        checkLimit(m_script.sagas, maxSagas, "sagas");
        const auto token = name("a saga's name");
        if (m_script.find(token.text) != nullptr) {
            throwError(token, "there are two sagas called " + tokenLabel(token));
        }
        m_plan = SagaPlan{};
        m_plan.name = std::string(token.text);
        m_values.clear();
        if (acceptSymbol("(")) {
            parameters();
        }
        while (acceptWord("step")) {
            step();
        }
        if (m_plan.steps.empty()) {
            expected("a step, such as: step pay on cards: take balance 10");
        }
        checkDefaults();
        m_plan.pointOfNoReturn = 0;
        for (std::size_t i = 0; i < m_plan.steps.size(); ++i) {
            m_plan.steps[i].number = ++m_stepCount;
            if (m_plan.steps[i].kind != StepKind::Retriable) {
                m_plan.pointOfNoReturn = i + 1;
            }
        }
        m_script.sagas.push_back(std::move(m_plan));
    }

    void parameters()
    {
        m_defaults.clear();
        while (!acceptSymbol(")")) {
            checkLimit(m_plan.parameters, maxParameters, "parameters");
            const auto token = name("a parameter's name");
            if (findParameter(token.text) != nullptr) {
                throwError(token, "there are two parameters called " + tokenLabel(token));
            }
            ParameterPlan plan{std::string(token.text), ParameterPlan::ValueType::None, {}};
            m_defaults.push_back(peek());
            if (acceptSymbol("=")) {
                m_defaults.back() = peek();
                plan.defaultValue = isAt(Token::Kind::Name)
                    ? std::string(take().text)
                    : std::to_string(number("a number or a name"));
            }
            m_plan.parameters.push_back(std::move(plan));
            if (!acceptSymbol(",") && !isSymbol(")")) {
                expected("',' or ')'");
            }
        }
    }

    /// Checks the types of the parameters' defaults. A parameter's type is known only after all
    /// steps have been parsed.
    void checkDefaults()
    {
        for (std::size_t i = 0; i < m_plan.parameters.size(); ++i) {
            const auto& parameter = m_plan.parameters[i];
            if (!parameter.defaultValue || parameter.valueType == ParameterPlan::ValueType::None) {
                continue;
            }
            const bool isNumber = amountOf(*parameter.defaultValue).has_value();
            if (isNumber != (parameter.valueType == ParameterPlan::ValueType::Number)) {
                throwError(m_defaults[i],
                           "expected " + std::string(isNumber ? "a name" : "a number") + " for '"
                               + parameter.name + "', which is used as one, found "
                               + tokenLabel(m_defaults[i]));
            }
        }
    }

    [[nodiscard]] ParameterPlan* findParameter(std::string_view requested)
    {
        const auto found = std::find_if(m_plan.parameters.begin(), m_plan.parameters.end(),
                                        [&](const auto& each) { return each.name == requested; });
        return found == m_plan.parameters.end() ? nullptr : &*found;
    }

    void setValueType(const Token& token, ParameterPlan& parameter,
                      ParameterPlan::ValueType requested)
    {
        if (parameter.valueType != ParameterPlan::ValueType::None
            && parameter.valueType != requested) {
            throwError(token, tokenLabel(token) + " is used as a number and as the name of one");
        }
        parameter.valueType = requested;
    }

    void step()
    {
        checkLimit(m_plan.steps, maxSteps, "steps");
        const auto token = name("a step's name");
        if (m_plan.indexOf(token.text)) {
            throwError(token, "there are two steps called " + tokenLabel(token));
        }
        StepPlan plan;
        plan.name = std::string(token.text);
        if (!acceptWord("on")) {
            expected("'on' and a service");
        }
        plan.service = serviceIndex();
        m_service = &m_script.services[plan.service];
        if (!acceptSymbol(":")) {
            expected("':' and what the step does");
        }
        plan.action = localTransaction();
        clauses(plan);
        acceptSymbol(";");
        checkStepKind(token, plan);
        m_plan.steps.push_back(std::move(plan));
    }

    std::size_t serviceIndex()
    {
        std::string known;
        for (std::size_t i = 0; i < m_script.services.size(); ++i) {
            if (isWord(m_script.services[i].name)) {
                take();
                return i;
            }
            known += (i == 0 ? "" : ", ") + m_script.services[i].name;
        }
        expected(known.empty() ? "a service that was named before"
                               : "one of the services: " + known);
    }

    void clauses(StepPlan& plan)
    {
        auto* deedAtHand = &plan.action;
        std::set<std::string_view> given;
        const auto once = [&](std::string_view clause) {
            const auto token = peek();
            const bool found = acceptWord(clause);
            if (found && !given.insert(clause).second) {
                throwError(token, tokenLabel(token) + " is given twice");
            }
            return found;
        };
        while (true) {
            const auto token = peek();
            if (once("undo")) {
                plan.undo = localTransaction();
                deedAtHand = &*plan.undo;
            } else if (once("pivot")) {
                plan.kind = StepKind::Pivot;
            } else if (once("retriable")) {
                plan.kind = StepKind::Retriable;
            } else if (once("timeout")) {
                plan.timeout = duration("a duration");
            } else if (once("retries")) {
                plan.retries = count("a number of retries", 0, maxRetries);
            } else if (once("backoff")) {
                plan.backOff = duration("a duration");
                if (acceptWord("to")) {
                    plan.maxBackOff = duration("a duration");
                }
            } else if (isWord("fails") || isWord("declines")) {
                const auto word = take();
                auto& into = word.text == "fails" ? deedAtHand->fails : deedAtHand->declines;
                if (!into.none()) {
                    throwError(token, tokenLabel(token) + " is given twice");
                }
                into = failures();
                if (word.text == "declines" && deedAtHand != &plan.action) {
                    throwError(token, "a compensation cannot decline: expected fails");
                }
            } else {
                return;
            }
            if (plan.kind == StepKind::Pivot && given.contains("retriable")) {
                throwError(token, "a step is either the pivot or retriable");
            }
        }
    }

    InjectedFailures failures()
    {
        InjectedFailures plan;
        if (acceptWord("always")) {
            plan.always = true;
            return plan;
        }
        const std::string what = "always, a chance such as 20%, or numbers of tries such as 1 2";
        if (isAt(Token::Kind::Measure)) {
            const auto text = peek().text;
            const auto* end = text.data() + text.size() - 1;
            const auto [last, error] = std::from_chars(text.data(), end, plan.chance);
            plan.chance /= 100;
            if (*end != '%' || error != std::errc{} || last != end
                || !(plan.chance > 0 && plan.chance <= 1)) {
                expected(what);
            }
            take();
            return plan;
        }
        if (!isAt(Token::Kind::Number)) {
            expected(what);
        }
        while (isAt(Token::Kind::Number)) {
            checkLimit(plan.tries, maxRetries, "tries");
            plan.tries.push_back(count("the number of a try", 1, 1'000'000));
        }
        return plan;
    }

    /// Checks that this kind of step is allowed here, and that it has a compensation if it needs
    /// one.
    void checkStepKind(const Token& token, const StepPlan& plan)
    {
        const auto named = "step " + tokenLabel(token);
        const bool past =
            std::any_of(m_plan.steps.begin(), m_plan.steps.end(),
                        [](const auto& each) { return each.kind != StepKind::Compensatable; });
        if (past && plan.kind == StepKind::Pivot) {
            throwError(token,
                       named + " is a pivot after the pivot or a retriable step: expected one "
                           + "pivot, and what follows it retriable");
        }
        if (past && plan.kind != StepKind::Retriable) {
            throwError(token, named + " follows the pivot or a retriable step: expected retriable");
        }
        if (plan.kind != StepKind::Compensatable && plan.undo) {
            throwError(token,
                       named + " is never compensated, as it is "
                           + (plan.kind == StepKind::Pivot ? "the pivot" : "retriable")
                           + ": expected no undo");
        }
        if (plan.kind == StepKind::Compensatable && !plan.undo && plan.action.changesData()) {
            throwError(token, named + " changes numbers: expected undo, pivot or retriable");
        }
        if (plan.kind != StepKind::Retriable) {
            return;
        }
        const auto& operations = plan.action.operations;
        const bool mayDecline = !plan.action.declines.none()
            || std::any_of(operations.begin(), operations.end(), [](const auto& each) {
                   return each.verb == OperationKind::Take || each.verb == OperationKind::Need;
               });
        if (mayDecline) {
            throwError(token,
                       named + " is retriable, so it must succeed in the end: expected no take, "
                           + "need or declines");
        }
    }

    LocalTransaction localTransaction()
    {
        LocalTransaction plan;
        if (acceptWord("nothing")) {
            return plan;
        }
        do {
            checkLimit(plan.operations, maxOperations, "operations");
            plan.operations.push_back(operation());
        } while (acceptSymbol(","));
        return plan;
    }

    Operation operation()
    {
        Operation plan;
        if (acceptWord("need")) {
            plan.verb = OperationKind::Need;
            plan.sum = sum();
            plan.comparison = comparison();
            plan.right = sum();
            return plan;
        }
        if (acceptWord("read")) {
            plan.verb = OperationKind::Read;
            key(plan);
            plan.into = plan.key;
            if (acceptWord("as")) {
                const auto into = name("a name for what is read");
                plan.into = std::string(into.text);
            }
            if (findParameter(plan.into) != nullptr) {
                throwError(m_tokens[m_at - 1],
                           "'" + plan.into + "' is a parameter: expected 'as' and another name");
            }
            m_values.insert(plan.into);
            return plan;
        }
        plan.verb = isWord("add") ? OperationKind::Add
            : isWord("take")      ? OperationKind::Take
                                  : OperationKind::Set;
        if (!acceptWord("add") && !acceptWord("take") && !acceptWord("set")) {
            expected("add, take, set, read, need or nothing");
        }
        key(plan);
        plan.sum = sum();
        return plan;
    }

    void key(Operation& plan)
    {
        const auto token = name("the name of a number");
        plan.key = std::string(token.text);
        if (auto* parameter = findParameter(token.text)) {
            setValueType(token, *parameter, ParameterPlan::ValueType::Key);
            plan.keyIsParameter = true;
        } else if (!m_service->data.contains(token.text)) {
            throwError(token,
                       m_service->name + " has no number " + tokenLabel(token) + numbersOf());
        }
    }

    [[nodiscard]] std::string numbersOf() const
    {
        std::string known;
        for (const auto& [each, value] : m_service->data) {
            known += (known.empty() ? ": expected one of " : ", ") + each;
        }
        return known.empty() ? ": it owns none" : known;
    }

    Comparison comparison()
    {
        constexpr std::array<std::pair<std::string_view, Comparison>, 7> known{
            {{"<", Comparison::Less},
             {"<=", Comparison::LessEqual},
             {">", Comparison::Greater},
             {">=", Comparison::GreaterEqual},
             {"==", Comparison::Equal},
             {"=", Comparison::Equal},
             {"!=", Comparison::Unequal}}};
        for (const auto& [symbol, meaning] : known) {
            if (acceptSymbol(symbol)) {
                return meaning;
            }
        }
        expected("a comparison: < <= > >= == !=");
    }

    Sum sum()
    {
        Sum plan;
        bool minus = acceptSymbol("-");
        while (true) {
            checkLimit(plan, maxOperations, "parts of a sum");
            plan.push_back(term());
            plan.back().minus = minus;
            if (!isSymbol("+") && !isSymbol("-")) {
                return plan;
            }
            minus = take().text == "-";
        }
    }

    SumTerm term()
    {
        SumTerm plan;
        if (isAt(Token::Kind::Number)) {
            plan.number = number("a number");
            return plan;
        }
        const auto token = name("a number, a parameter or a value that was read");
        plan.name = std::string(token.text);
        plan.kind = SumTerm::Kind::Value;
        if (auto* parameter = findParameter(token.text)) {
            setValueType(token, *parameter, ParameterPlan::ValueType::Number);
        } else if (m_values.contains(plan.name)) {
            return plan;
        } else if (m_service->data.contains(token.text)) {
            plan.kind = SumTerm::Kind::Key;
        } else {
            throwError(token,
                       tokenLabel(token) + " is no parameter of '" + m_plan.name
                           + "', was not read before, and " + m_service->name
                           + " has no such number" + numbersOf());
        }
        return plan;
    }

    std::vector<Token> m_tokens;
    std::size_t m_at = 0;
    Script m_script;
    std::uint32_t m_stepCount = 0; ///< the steps of all sagas so far
    SagaPlan m_plan;
    std::vector<Token> m_defaults; ///< defaults of the saga's parameters, in order
    std::set<std::string> m_values; ///< the names under which earlier `read`s have saved values
    const ServicePlan* m_service = nullptr;
};

} // namespace

bool LocalTransaction::changesData() const
{
    return std::any_of(operations.begin(), operations.end(), [](const Operation& each) {
        return each.verb != OperationKind::Read && each.verb != OperationKind::Need;
    });
}

std::optional<std::size_t> SagaPlan::indexOf(std::string_view step) const
{
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (steps[i].name == step) {
            return i;
        }
    }
    return std::nullopt;
}

const SagaPlan* Script::find(std::string_view saga) const
{
    for (const auto& each : sagas) {
        if (saga.empty() || each.name == saga) {
            return &each;
        }
    }
    return nullptr;
}

bool isScriptName(std::string_view word)
{
    const auto tokens = tokenize(word);
    return tokens && tokens->size() == 2 && tokens->front().kind == Token::Kind::Name
        && tokens->front().text == word && !isKeyword(word);
}

std::optional<Amount> amountOf(std::string_view word)
{
    Amount value = 0;
    const auto* end = word.data() + word.size();
    const auto [last, error] = std::from_chars(word.data(), end, value);
    const bool fits = value >= -maxAmount && value <= maxAmount;
    return error == std::errc{} && last == end && fits ? std::optional(value) : std::nullopt;
}

Result<Script> parseScript(std::string_view text)
{
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    try {
        return Parser(std::move(*tokens)).parseAll();
    } catch (Error& error) {
        return std::move(error);
    }
}

} // namespace lightcone::protocols::saga
