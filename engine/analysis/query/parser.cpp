#include "engine/analysis/query/parser.h"

#include "engine/analysis/query/evaluate.h"
#include "engine/analysis/query/operands.h"
#include "engine/analysis/query/static_type.h"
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
    StaticType sort;
};

constexpr std::array functions{
    Function{"count", Operator::Count, StaticType::Number},
    Function{"any", Operator::Any, StaticType::Boolean},
    Function{"all", Operator::All, StaticType::Boolean},
    Function{"max", Operator::Max, StaticType::Anything},
    Function{"min", Operator::Min, StaticType::Anything},
    Function{"sum", Operator::Sum, StaticType::Number},
    Function{"size", Operator::Size, StaticType::Number},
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

/// Returns the static type of a function's result. max() and min() have the type of their argument.
StaticType sortOfTaken(const Function& function, const Expression& argument)
{
    if (function.operation == Operator::Max || function.operation == Operator::Min) {
        return argument.staticType;
    }
    // A sum of times can be compared with times and with nanoseconds.
    const bool isTime = numericTypesOf(typesOf(argument)) == types::time;
    return function.operation == Operator::Sum && isTime ? StaticType::Anything : function.sort;
}

} // namespace

Parser::Parser(std::vector<Token> tokens, const QueryContext& context)
    : m_tokens(std::move(tokens))
    , m_context(context)
    , m_atNode(context.scope == Scope::Node)
{
}

Expression Parser::parseQuery()
{
    auto root = parseCondition();
    requireBoolean(root);
    if (peek().kind != Token::Kind::End) {
        throwError(peek().column, "expected 'and', 'or' or the end, found " + displayText(peek()));
    }
    return root;
}

Expression Parser::parseValueQuery()
{
    auto root = parseCondition();
    if (peek().kind != Token::Kind::End) {
        throwError(peek().column, "expected the end, found " + displayText(peek()));
    }
    return root;
}

void Parser::throwError(std::size_t column, std::string message)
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
        throwError(peek().column,
                   "expected '" + std::string(symbol) + "' to close the '(' at column "
                       + std::to_string(opened.column) + ", found " + displayText(peek()));
    }
    ++m_at;
}

void Parser::descend(std::size_t column)
{
    if (++m_depth > deepest) {
        throwError(column, "the query is nested more than 100 levels deep");
    }
}

/// Fails if the expression that was just parsed cannot be a Boolean.
void Parser::requireBoolean(const Expression& expression) const
{
    const bool may = expression.staticType == StaticType::Boolean
        || (expression.staticType == StaticType::Anything
            && (typesOf(expression) & types::truth) != 0);
    if (!may) {
        throwError(peek().column,
                   "expected a comparison after " + quote(expression) + " (it is "
                       + describeType(expression) + "), found " + displayText(peek()));
    }
}

/// Sets the expression's source range. The range begins at `token` and ends before the next
/// unparsed token.
Expression Parser::withSourceRange(std::size_t token, Expression expression) const
{
    expression.begin = m_tokens[token].column - 1;
    expression.end = peek().column - 1;
    return expression;
}

Expression Parser::make(Operator operation, std::size_t column, StaticType sort,
                        std::vector<Expression> children)
{
    Expression expression;
    expression.operation = operation;
    expression.column = column;
    expression.staticType = sort;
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

/// Parses conditions combined with "and", "or" and "not", or a single value of any type.
Expression Parser::parseCondition()
{
    descend(peek().column);
    auto left = parseChain(Operator::Or, "or", "||", &Parser::parseConjunction);
    --m_depth;
    return left;
}

Expression Parser::parseConjunction()
{
    return parseChain(Operator::And, "and", "&&", &Parser::parseNegation);
}

/// Parses one or more operands joined by the same operator. They form a flat list, so a long chain
/// does not deepen the tree.
Expression Parser::parseChain(Operator operation, std::string_view word, std::string_view symbol,
                              Expression (Parser::*operand)())
{
    const auto begin = m_at;
    auto first = (this->*operand)();
    if (!isWord(word) && !isSymbol(symbol)) {
        return first;
    }
    requireBoolean(first);
    auto all = make(operation, peek().column, StaticType::Boolean);
    all.children.push_back(std::move(first));
    while (accept(word, symbol)) {
        all.children.push_back((this->*operand)());
        requireBoolean(all.children.back());
    }
    return withSourceRange(begin, std::move(all));
}

Expression Parser::parseNegation()
{
    const auto begin = m_at;
    const auto column = peek().column;
    if (accept("not", "!")) {
        descend(column);
        auto denied = parseNegation();
        requireBoolean(denied);
        --m_depth;
        return withSourceRange(
            begin, make(Operator::Not, column, StaticType::Boolean, {std::move(denied)}));
    }
    auto left = parseComparison();
    return isWord("preceded") ? withSourceRange(begin, parsePrecededBy(std::move(left))) : left;
}

Expression Parser::parsePrecededBy(Expression left)
{
    requireBoolean(left);
    const auto where = peek().column;
    ++m_at;
    if (!accept("by", "by")) {
        throwError(peek().column, "expected 'by' after 'preceded', found " + displayText(peek()));
    }
    if (m_context.scope == Scope::Cluster || m_context.scope == Scope::Node || m_atNode) {
        throwError(where,
                   "'preceded by' refers to events, but this query can only refer to node states");
    }
    usesEvents = true;
    const bool before = std::exchange(usesStates, false);
    auto right = parseComparison();
    requireBoolean(right);
    usesPastStates = usesPastStates || usesStates;
    usesStates = usesStates || before;
    auto both = make(Operator::PrecededBy, where, StaticType::Boolean,
                     pair(std::move(left), std::move(right)));
    both.precededByIndex = precededByCount++;
    return both;
}

/// Parses a comparison, or a single value.
Expression Parser::parseComparison()
{
    const auto begin = m_at;
    const bool before = std::exchange(m_tookKey, false);
    auto left = parseSum();
    const bool leftIsKey = std::exchange(m_tookKey, before);
    const auto& token = peek();
    const auto found =
        std::find_if(comparisons.begin(), comparisons.end(), [&](const Comparison& known) {
            return known.symbol == "is" ? isWord("is") : isSymbol(known.symbol);
        });
    if (found == comparisons.end()) {
        return isUnknown(left) ? withSourceRange(begin, bareWord(m_tokens[begin])) : left;
    }
    ++m_at;
    if (auto several = parseMembershipTest(left, found->operation, token)) {
        return withSourceRange(begin, std::move(*several));
    }
    const auto& rightToken = peek();
    auto right =
        isUnknown(left) ? parseSum() : parseRightOperand(left, leftIsKey, found->operation);
    if (isUnknown(left)) {
        left = resolveComparedWord(right, std::move(left), m_tokens[begin], found->operation);
    } else if (isUnknown(right)) {
        right = resolveComparedWord(left, std::move(right), rightToken, found->operation);
    }
    if (const auto why = comparisonTypeError(left, right, found->operation, found->symbol,
                                             displayText(rightToken))) {
        throwError(rightToken.column, *why);
    }
    auto text = left.text + " " + token.text + " " + right.text;
    auto compared = make(found->operation, token.column, StaticType::Boolean,
                         pair(std::move(left), std::move(right)));
    compared.text = std::move(text);
    return withSourceRange(begin, std::move(compared));
}

/// Parses the right side of a comparison. A word that is a possible value of the left side means
/// that value, even if it also names something else, such as a field.
Expression Parser::parseRightOperand(const Expression& left, bool leftIsKey, Operator operation)
{
    if (isWordInText(left)) {
        return unknown(m_tokens[m_at++]);
    }
    if (operation == Operator::Contains || peek().kind != Token::Kind::Word) {
        return parseSum();
    }
    const auto words = possibleValuesOf(left);
    if (std::find(words.begin(), words.end(), peek().text) != words.end()) {
        return unknown(m_tokens[m_at++]);
    }
    // Read an unknown word as a map key only if the left side has no fixed set of values and is not
    // itself a key. Otherwise a misspelt value, or two misspelt words, would form a valid query.
    const bool before = std::exchange(m_takesKeys, words.empty() && !leftIsKey);
    auto operand = parseSum();
    m_takesKeys = before;
    return operand;
}

Expression Parser::parseSum()
{
    const auto begin = m_at;
    auto left = parsePrimary();
    while (isSymbol("+") || isSymbol("-")) {
        const auto& token = peek();
        ++m_at;
        auto right = parsePrimary();
        if (const auto why = arithmeticTypeError(left, right, token.text)) {
            throwError(token.column, *why);
        }
        left = withSourceRange(begin, makeArithmetic(token, std::move(left), std::move(right)));
    }
    return left;
}

/// Builds the expression `left + right` or `left - right`.
Expression Parser::makeArithmetic(const Token& symbol, Expression left, Expression right)
{
    const auto isNumber = [](StaticType sort) {
        return sort == StaticType::Number || sort == StaticType::Time;
    };
    const auto sort = isNumber(left.staticType) ? left.staticType
        : isNumber(right.staticType)            ? right.staticType
                                                : StaticType::Anything;
    const TypeMask both = numericTypesOf(typesOf(left)) & numericTypesOf(typesOf(right));
    // In a long sum, only the outermost expression keeps its text, which avoids quadratic copying.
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
    if (numericTypesOf(typesOf(positive)) == 0) {
        throwError(minus.column, "expected a number after '-'");
    }
    const auto text = "-" + positive.text;
    const bool isNumber =
        positive.staticType == StaticType::Number || positive.staticType == StaticType::Time;
    if (positive.operation == Operator::Literal && isNumber && !positive.text.starts_with('-')) {
        positive.number = -positive.number;
        positive.text = text; // comparisons with strings use this text
        return positive;
    }
    auto result = makeArithmetic(minus, make(Operator::Literal, minus.column, StaticType::Number),
                                 std::move(positive));
    result.text = text;
    return result;
}

/// Parses a value, or a condition in parentheses.
Expression Parser::parsePrimary()
{
    const auto begin = m_at;
    if (!isSymbol("(")) {
        return withSourceRange(begin, parseValue());
    }
    ++m_at;
    auto inner = parseCondition();
    expectSymbol(")", m_tokens[begin]);
    return inner;
}

Expression Parser::parseValue()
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
        literal.staticType =
            token.kind == Token::Kind::Number ? StaticType::Number : StaticType::Time;
        return literal;
    case Token::Kind::Text:
        ++m_at;
        literal.staticType = StaticType::Word;
        literal.truth = true; // marks the word as resolved: a quoted word is always a string
        return literal;
    case Token::Kind::Word:
        return parseWord();
    default:
        break;
    }
    if (isSymbol("-")) {
        ++m_at;
        descend(token.column);
        auto positive = parsePrimary();
        --m_depth;
        return negated(token, std::move(positive));
    }
    throwError(token.column,
               "expected a field, an attribute, a node, a value or '(', found "
                   + displayText(token));
}

Expression Parser::parseCall(const Token& name)
{
    const auto found = std::find_if(functions.begin(), functions.end(),
                                    [&](const Function& known) { return known.name == name.text; });
    if (found == functions.end()) {
        throwError(name.column,
                   "expected a function (count, any, all, max, min, sum or size), found '"
                       + name.text + "'");
    }
    const auto opened = peek();
    ++m_at;
    const bool overNodes = found->operation != Operator::Size;
    if (overNodes && m_context.scope == Scope::Events) {
        throwError(name.column,
                   "'" + name.text
                       + "' refers to node states, but this query can only refer to events");
    }
    const bool before = std::exchange(m_atNode, m_atNode || overNodes);
    usesStates = usesStates || overNodes;
    descend(name.column);
    const auto& first = peek();
    const bool keysBefore = std::exchange(m_takesKeys, true);
    auto argument = takesCondition(found->operation) ? parseCondition() : parseSum();
    m_takesKeys = keysBefore;
    --m_depth;
    if (isUnknown(argument)) {
        unknownWord(first);
    }
    m_atNode = before;
    auto result = make(found->operation, name.column, found->sort);
    if (takesCondition(found->operation)) {
        requireBoolean(argument);
    } else if (const auto why = argumentTypeError(found->operation, found->name, argument)) {
        throwError(first.column, *why);
    } else {
        result.staticType = sortOfTaken(*found, argument);
        result.types = overNodes ? numericTypesOf(typesOf(argument)) : types::number;
    }
    expectSymbol(")", opened);
    result.text = name.text + "(…)";
    result.children.push_back(std::move(argument));
    return result;
}

Result<Query> Query::parse(std::string_view text, const QueryContext& context)
{
    check(context.card != nullptr, "a context that knows its protocol");
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    Parser parser(std::move(*tokens), context);
    try {
        Query query;
        query.m_root = std::make_shared<const Expression>(parser.parseQuery());
        query.m_text = text;
        query.m_usesEvents = parser.usesEvents;
        query.m_usesStates = parser.usesStates;
        query.m_usesPastStates = parser.usesPastStates;
        query.m_precededByCount = parser.precededByCount;
        query.m_names = context.namesOwner;
        return query;
    } catch (Error& error) {
        return std::move(error);
    }
}

Result<NumericResult> Query::evaluateNumber(std::string_view text, const QueryContext& context,
                                            const ClusterView& cluster)
{
    auto tokens = tokenize(text);
    if (!tokens) {
        return tokens.error();
    }
    try {
        const auto root = Parser(std::move(*tokens), context).parseValueQuery();
        EvaluationProblem problem;
        const auto value =
            evaluate(root, {.names = &context.names, .problem = &problem, .cluster = &cluster});
        if (problem.first) {
            return std::move(*problem.first);
        }
        if (value.kind == Datum::Kind::Number) {
            return NumericResult{value.number, value.unit == Datum::Unit::Time};
        }
        const auto stored =
            value.kind == Datum::Kind::Word ? decimalOf(wordOf(value)) : std::nullopt;
        if (!stored) {
            return fail("expected a number or a duration, found "
                        + displayText(value, context.names));
        }
        return NumericResult{*stored};
    } catch (Error& error) {
        return std::move(error);
    }
}

} // namespace lightcone::analysis::query
