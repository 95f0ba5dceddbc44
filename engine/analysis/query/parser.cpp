#include "engine/analysis/query/parser.h"

#include "engine/analysis/query/evaluate.h"
#include "engine/analysis/query/operands.h"
#include "engine/analysis/query/sort.h"
#include "engine/core/check.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::analysis::query {

namespace {

constexpr unsigned deepest = 100;

struct Function
{
    std::string_view name;
    Operator operation;
    Sort sort;
};

constexpr std::array functions{
    Function{"count", Operator::Count, Sort::Number},
    Function{"any", Operator::Any, Sort::Truth},
    Function{"all", Operator::All, Sort::Truth},
    Function{"max", Operator::Max, Sort::Anything},
    Function{"min", Operator::Min, Sort::Anything},
    Function{"sum", Operator::Sum, Sort::Number},
    Function{"size", Operator::Size, Sort::Number},
};

struct Comparison
{
    std::string_view symbol;
    Operator operation;
};

constexpr std::array comparisons{
    Comparison{"==", Operator::Equal},     Comparison{"=", Operator::Equal},
    Comparison{"is", Operator::Equal},     Comparison{"!=", Operator::Unequal},
    Comparison{"<=", Operator::LessEqual}, Comparison{">=", Operator::GreaterEqual},
    Comparison{"<", Operator::Less},       Comparison{">", Operator::Greater},
    Comparison{"~", Operator::Contains},
};

bool takesCondition(Operator function)
{
    return function == Operator::Count || function == Operator::Any || function == Operator::All;
}

bool isTotal(const Expression& expression)
{
    return expression.operation == Operator::Plus || expression.operation == Operator::Minus;
}

/// The sort of max(…), min(…) and sum(…) is the sort of their argument.
Sort sortOfTaken(const Function& function, const Expression& argument)
{
    if (function.operation == Operator::Max || function.operation == Operator::Min) {
        return argument.sort;
    }
    // A sum of times can be compared with times and with nanoseconds.
    const bool isTime = numbersOf(typesOf(argument)) == types::time;
    return function.operation == Operator::Sum && isTime ? Sort::Anything : function.sort;
}

} // namespace

Parser::Parser(std::vector<Token> tokens, const Context& context)
    : m_tokens(std::move(tokens))
    , m_context(context)
    , m_atNode(context.scope == Scope::Node)
{
}

Expression Parser::whole()
{
    auto root = condition();
    needTruth(root);
    if (peek().kind != Token::Kind::End) {
        stop(peek().column, "expected 'and', 'or' or the end, found " + shown(peek()));
    }
    return root;
}

Expression Parser::wholeValue()
{
    auto root = condition();
    if (peek().kind != Token::Kind::End) {
        stop(peek().column, "expected the end, found " + shown(peek()));
    }
    return root;
}

void Parser::stop(std::size_t column, std::string message)
{
    throw fail(std::move(message), 0, column);
}

bool Parser::isWord(std::string_view word) const
{
    return peek().kind == Token::Kind::Word && peek().text == word;
}

bool Parser::isSymbol(std::string_view symbol) const
{
    return peek().kind == Token::Kind::Symbol && peek().text == symbol;
}

bool Parser::accept(std::string_view word, std::string_view symbol)
{
    const bool found = isWord(word) || isSymbol(symbol);
    m_at += found ? 1 : 0;
    return found;
}

void Parser::expectSymbol(std::string_view symbol, const Token& opened)
{
    if (!isSymbol(symbol)) {
        stop(peek().column,
             "expected '" + std::string(symbol) + "' to close the '(' at column "
                 + std::to_string(opened.column) + ", found " + shown(peek()));
    }
    ++m_at;
}

void Parser::descend(std::size_t column)
{
    if (++m_depth > deepest) {
        stop(column, "the query is nested more than 100 levels deep");
    }
}

/// Fails if the expression before this place can be neither true nor false.
void Parser::needTruth(const Expression& expression) const
{
    const bool may = expression.sort == Sort::Truth
        || (expression.sort == Sort::Anything && (typesOf(expression) & types::truth) != 0);
    if (!may) {
        stop(peek().column,
             "expected a comparison after " + quote(expression) + " (it is " + whatIs(expression)
                 + "), found " + shown(peek()));
    }
}

/// Marks an expression as the text from that token up to the next one.
Expression Parser::since(std::size_t token, Expression expression) const
{
    expression.begin = m_tokens[token].column - 1;
    expression.end = peek().column - 1;
    return expression;
}

Expression Parser::make(Operator operation, std::size_t column, Sort sort,
                        std::vector<Expression> children)
{
    Expression expression;
    expression.operation = operation;
    expression.column = column;
    expression.sort = sort;
    expression.types = typesOf(sort);
    expression.children = std::move(children);
    return expression;
}

std::vector<Expression> Parser::pair(Expression left, Expression right)
{
    std::vector<Expression> both;
    both.push_back(std::move(left));
    both.push_back(std::move(right));
    return both;
}

/// "and", "or" and "not" of conditions, or a single value of any kind.
Expression Parser::condition()
{
    descend(peek().column);
    auto left = chain(Operator::Or, "or", "||", &Parser::conjunction);
    --m_depth;
    return left;
}

Expression Parser::conjunction()
{
    return chain(Operator::And, "and", "&&", &Parser::negation);
}

/// One operand, or a flat list of them, however long.
Expression Parser::chain(Operator operation, std::string_view word, std::string_view symbol,
                         Expression (Parser::*operand)())
{
    const auto begin = m_at;
    auto first = (this->*operand)();
    if (!isWord(word) && !isSymbol(symbol)) {
        return first;
    }
    needTruth(first);
    auto all = make(operation, peek().column, Sort::Truth);
    all.children.push_back(std::move(first));
    while (accept(word, symbol)) {
        all.children.push_back((this->*operand)());
        needTruth(all.children.back());
    }
    return since(begin, std::move(all));
}

Expression Parser::negation()
{
    const auto begin = m_at;
    const auto column = peek().column;
    if (accept("not", "!")) {
        descend(column);
        auto denied = negation();
        needTruth(denied);
        --m_depth;
        return since(begin, make(Operator::Not, column, Sort::Truth, {std::move(denied)}));
    }
    auto left = comparison();
    return isWord("preceded") ? since(begin, precededBy(std::move(left))) : left;
}

Expression Parser::precededBy(Expression left)
{
    needTruth(left);
    const auto where = peek().column;
    ++m_at;
    if (!accept("by", "by")) {
        stop(peek().column, "expected 'by' after 'preceded', found " + shown(peek()));
    }
    if (m_context.scope == Scope::Cluster || m_context.scope == Scope::Node || m_atNode) {
        stop(where, "'preceded by' refers to events, but this query can only refer to node states");
    }
    asksEvents = true;
    const bool before = std::exchange(asksCluster, false);
    auto right = comparison();
    needTruth(right);
    asksPastStates = asksPastStates || asksCluster;
    asksCluster = asksCluster || before;
    auto both =
        make(Operator::PrecededBy, where, Sort::Truth, pair(std::move(left), std::move(right)));
    both.past = pasts++;
    return both;
}

/// A comparison, or a value by itself.
Expression Parser::comparison()
{
    const auto begin = m_at;
    const bool before = std::exchange(m_tookKey, false);
    auto left = total();
    const bool leftIsKey = std::exchange(m_tookKey, before);
    const auto& token = peek();
    const auto found =
        std::find_if(comparisons.begin(), comparisons.end(), [&](const Comparison& known) {
            return known.symbol == "is" ? isWord("is") : isSymbol(known.symbol);
        });
    if (found == comparisons.end()) {
        return isUnknown(left) ? since(begin, bareWord(m_tokens[begin])) : left;
    }
    ++m_at;
    if (auto several = oneOfSeveral(left, found->operation, token)) {
        return since(begin, std::move(*several));
    }
    const auto& rightToken = peek();
    auto right = isUnknown(left) ? total() : operandFor(left, leftIsKey, found->operation);
    if (isUnknown(left)) {
        left = wordFor(right, std::move(left), m_tokens[begin], found->operation);
    } else if (isUnknown(right)) {
        right = wordFor(left, std::move(right), rightToken, found->operation);
    }
    if (const auto why =
            whyNotCompared(left, right, found->operation, found->symbol, shown(rightToken))) {
        stop(rightToken.column, *why);
    }
    auto text = left.text + " " + token.text + " " + right.text;
    auto compared =
        make(found->operation, token.column, Sort::Truth, pair(std::move(left), std::move(right)));
    compared.text = std::move(text);
    return since(begin, std::move(compared));
}

/// If a word is a possible value of the left side, it means that value, even if it is also the name
/// of something else.
Expression Parser::operandFor(const Expression& left, bool leftIsKey, Operator operation)
{
    if (isWordInText(left)) {
        return unknown(m_tokens[m_at++]);
    }
    if (operation == Operator::Contains || peek().kind != Token::Kind::Word) {
        return total();
    }
    const auto words = possibleValuesOf(left);
    if (std::find(words.begin(), words.end(), peek().text) != words.end()) {
        return unknown(m_tokens[m_at++]);
    }
    // A misspelt value is an error, not a key. Both sides cannot be keys, or two misspelt words
    // would be a valid query.
    const bool before = std::exchange(m_takesKeys, words.empty() && !leftIsKey);
    auto operand = total();
    m_takesKeys = before;
    return operand;
}

Expression Parser::total()
{
    const auto begin = m_at;
    auto left = primary();
    while (isSymbol("+") || isSymbol("-")) {
        const auto& token = peek();
        ++m_at;
        auto right = primary();
        if (const auto why = whyNotAdded(left, right, token.text)) {
            stop(token.column, *why);
        }
        left = since(begin, joined(token, std::move(left), std::move(right)));
    }
    return left;
}

/// left + right, or left - right.
Expression Parser::joined(const Token& symbol, Expression left, Expression right)
{
    const auto isNumber = [](Sort sort) { return sort == Sort::Number || sort == Sort::Time; };
    const auto sort = isNumber(left.sort) ? left.sort
        : isNumber(right.sort)            ? right.sort
                                          : Sort::Anything;
    const Types both = numbersOf(typesOf(left)) & numbersOf(typesOf(right));
    // For a long total, only the outermost expression keeps its text.
    auto text = isTotal(left) ? std::move(left.text) : left.text;
    text += " " + symbol.text + " " + right.text;
    const auto operation = symbol.text == "+" ? Operator::Plus : Operator::Minus;
    auto total = make(operation, symbol.column, sort, pair(std::move(left), std::move(right)));
    total.types = both;
    total.text = std::move(text);
    return total;
}

Expression Parser::negated(const Token& minus, Expression positive)
{
    if (numbersOf(typesOf(positive)) == 0) {
        stop(minus.column, "expected a number after '-'");
    }
    const auto text = "-" + positive.text;
    const bool isNumber = positive.sort == Sort::Number || positive.sort == Sort::Time;
    if (positive.operation == Operator::Literal && isNumber && !positive.text.starts_with('-')) {
        positive.number = -positive.number;
        positive.text = text; // a stored text equals a value that is written the same way
        return positive;
    }
    auto result =
        joined(minus, make(Operator::Literal, minus.column, Sort::Number), std::move(positive));
    result.text = text;
    return result;
}

/// A value, or a condition in parentheses.
Expression Parser::primary()
{
    const auto begin = m_at;
    if (!isSymbol("(")) {
        return since(begin, value());
    }
    ++m_at;
    auto inner = condition();
    expectSymbol(")", m_tokens[begin]);
    return inner;
}

Expression Parser::value()
{
    const auto token = peek();
    Expression literal;
    literal.column = token.column;
    literal.text = token.text;
    switch (token.kind) {
    case Token::Kind::Number:
    case Token::Kind::Duration:
        ++m_at;
        literal.number = token.number;
        literal.sort = token.kind == Token::Kind::Number ? Sort::Number : Sort::Time;
        return literal;
    case Token::Kind::Text:
        ++m_at;
        literal.sort = Sort::Word;
        literal.truth = true; // a quoted word is always a plain text
        return literal;
    case Token::Kind::Word:
        return word();
    default:
        break;
    }
    if (isSymbol("-")) {
        ++m_at;
        descend(token.column);
        auto positive = primary();
        --m_depth;
        return negated(token, std::move(positive));
    }
    stop(token.column,
         "expected a field, an attribute, a node, a value or '(', found " + shown(token));
}

Expression Parser::call(const Token& name)
{
    const auto found = std::find_if(functions.begin(), functions.end(),
                                    [&](const Function& known) { return known.name == name.text; });
    if (found == functions.end()) {
        stop(name.column,
             "expected a function (count, any, all, max, min, sum or size), found '" + name.text
                 + "'");
    }
    const auto opened = peek();
    ++m_at;
    const bool overNodes = found->operation != Operator::Size;
    if (overNodes && m_context.scope == Scope::Events) {
        stop(name.column,
             "'" + name.text + "' refers to node states, but this query can only refer to events");
    }
    const bool before = std::exchange(m_atNode, m_atNode || overNodes);
    asksCluster = asksCluster || overNodes;
    descend(name.column);
    const auto& first = peek();
    const bool keysBefore = std::exchange(m_takesKeys, true);
    auto argument = takesCondition(found->operation) ? condition() : total();
    m_takesKeys = keysBefore;
    --m_depth;
    if (isUnknown(argument)) {
        unknownWord(first);
    }
    m_atNode = before;
    auto result = make(found->operation, name.column, found->sort);
    if (takesCondition(found->operation)) {
        needTruth(argument);
    } else if (const auto why = whyNotTaken(found->operation, found->name, argument)) {
        stop(first.column, *why);
    } else {
        result.sort = sortOfTaken(*found, argument);
        result.types = overNodes ? numbersOf(typesOf(argument)) : types::number;
    }
    expectSymbol(")", opened);
    result.text = name.text + "(…)";
    result.children.push_back(std::move(argument));
    return result;
}

Result<Query> Query::parse(std::string_view text, const Context& context)
{
    check(context.card != nullptr, "a context that knows its protocol");
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    Parser parser(std::move(*tokens), context);
    try {
        Query query;
        query.m_root = std::make_shared<const Expression>(parser.whole());
        query.m_text = text;
        query.m_asksEvents = parser.asksEvents;
        query.m_asksCluster = parser.asksCluster;
        query.m_asksPastStates = parser.asksPastStates;
        query.m_pasts = parser.pasts;
        query.m_names = context.kept;
        return query;
    } catch (Error& error) {
        return std::move(error);
    }
}

Result<Amount> Query::amountOf(std::string_view text, const Context& context,
                               const Cluster& cluster)
{
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    try {
        const auto root = Parser(std::move(*tokens), context).wholeValue();
        EvaluationProblem problem;
        const auto value =
            evaluate(root, {.names = &context.names, .problem = &problem, .cluster = &cluster});
        if (problem.first) {
            return std::move(*problem.first);
        }
        if (value.kind == Datum::Kind::Number) {
            return Amount{value.number, value.unit == Datum::Unit::Time};
        }
        const auto stored =
            value.kind == Datum::Kind::Word ? decimalOf(wordOf(value)) : std::nullopt;
        if (!stored) {
            return fail("expected a number or a duration, found " + shown(value, context.names));
        }
        return Amount{*stored};
    } catch (Error& error) {
        return std::move(error);
    }
}

} // namespace lightcone::analysis::query
