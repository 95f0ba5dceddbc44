#include "engine/real/logs/input/pattern.h"

#include "engine/describe/utf8.h"
#include "engine/real/logs/input/input.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <algorithm>
#include <array>
#include <map>
#include <pcre2.h>

namespace lightcone::real::logs {
namespace {

constexpr std::uint32_t maxPatternSteps = 200'000;
constexpr std::size_t maxPatternMemory = 512 << 10;
constexpr std::size_t longestPattern = 8192;
constexpr std::size_t maxKeptPatterns = 512;

/// Returns true if the pattern needs UTF-8 mode. Other patterns match bytes, which is faster.
bool needsCharacters(std::string_view pattern)
{
    return std::ranges::any_of(pattern, [](char letter) { return (letter & 0x80) != 0; })
        || pattern.contains("\\p{") || pattern.contains("\\x{");
}

std::vector<Pattern::Group> namedGroupsOf(const pcre2_code* code)
{
    std::uint32_t count = 0;
    std::uint32_t size = 0;
    PCRE2_SPTR entry = nullptr;
    pcre2_pattern_info(code, PCRE2_INFO_NAMECOUNT, &count);
    pcre2_pattern_info(code, PCRE2_INFO_NAMEENTRYSIZE, &size);
    pcre2_pattern_info(code, PCRE2_INFO_NAMETABLE, &entry);
    std::vector<Pattern::Group> groups;
    for (; count > 0; --count, entry += size) {
        groups.push_back({reinterpret_cast<const char*>(entry + 2), entry[0] * 256U + entry[1]});
    }
    std::ranges::sort(groups, {}, &Pattern::Group::number);
    return groups;
}

} // namespace

template <auto Free>
struct FreeWith
{
    template <class T>
    void operator()(T* part) const
    {
        Free(part);
    }
};

/// A compiled pattern. It is immutable, so Pattern objects on any thread can share it.
struct PatternCode
{
    std::unique_ptr<pcre2_code, FreeWith<pcre2_code_free>> code;
    std::vector<Pattern::Group> groups;
    bool isNative = false;
};

namespace {

/// Compiles the pattern, or returns it from a per-thread cache. Format detection and inference
/// compile mostly the same patterns many times.
Result<std::shared_ptr<const PatternCode>> codeOfPattern(const std::string& source,
                                                         Pattern::Anchors ends)
{
    thread_local std::map<std::pair<Pattern::Anchors, std::string>,
                          std::shared_ptr<const PatternCode>>
        kept;
    if (const auto known = kept.find({ends, source}); known != kept.end()) {
        return known->second;
    }
    const std::uint32_t options = PCRE2_DUPNAMES | PCRE2_NEVER_BACKSLASH_C
        | (ends == Pattern::Anchors::EachLine ? PCRE2_MULTILINE : 0)
        | (needsCharacters(source) ? PCRE2_UTF | PCRE2_MATCH_INVALID_UTF : 0);
    int problem = 0;
    PCRE2_SIZE offset = 0;
    auto made = std::make_shared<PatternCode>();
    made->code.reset(pcre2_compile(reinterpret_cast<PCRE2_SPTR>(source.c_str()), source.size(),
                                   options, &problem, &offset, nullptr));
    if (!made->code) {
        std::array<PCRE2_UCHAR, 256> words{};
        pcre2_get_error_message(problem, words.data(), words.size());
        return fail(std::string("expected a regular expression: ")
                        + reinterpret_cast<const char*>(words.data()),
                    0, offset + 1);
    }
    made->isNative = pcre2_jit_compile(made->code.get(), PCRE2_JIT_COMPLETE) == 0;
    made->groups = namedGroupsOf(made->code.get());
    if (kept.size() >= maxKeptPatterns) {
        kept.clear();
    }
    return kept[{ends, source}] = std::move(made);
}

pcre2_jit_stack* patternStackOfThread(void* /*unused*/)
{
    thread_local const std::unique_ptr<pcre2_jit_stack, FreeWith<pcre2_jit_stack_free>> stack(
        pcre2_jit_stack_create(32 << 10, maxPatternMemory, nullptr));
    return stack.get();
}

} // namespace

struct Pattern::Compiled
{
    std::shared_ptr<const PatternCode> program;
    std::unique_ptr<pcre2_match_data, FreeWith<pcre2_match_data_free>> match;
    std::unique_ptr<pcre2_match_context, FreeWith<pcre2_match_context_free>> context;
    const PCRE2_SIZE* offsets = nullptr;
    const char* subject = nullptr;
    unsigned matched = 0; ///< groups with this number or a higher one did not match
    std::size_t abortedSearches = 0;
};

Pattern::Pattern(std::unique_ptr<Compiled> compiled)
    : m_compiled(std::move(compiled))
{
}

Pattern::Pattern(Pattern&&) noexcept = default;
Pattern& Pattern::operator=(Pattern&&) noexcept = default;
Pattern::~Pattern() = default;

Result<Pattern> Pattern::compile(std::string_view text, Anchors ends)
{
    if (text.size() > longestPattern) {
        return fail("expected a pattern of at most 8,192 bytes", 0, 1);
    }
    // Reject PCRE2's "(*…)" directives, with which a pattern could change its own limits or how the
    // text is decoded.
    for (auto at = text.find("(*"); at != std::string_view::npos; at = text.find("(*", at + 1)) {
        if (at == 0 || text[at - 1] != '\\') {
            return fail("expected a pattern without '(*'", 0, at + 1);
        }
    }
    auto program = codeOfPattern(std::string(text), ends);
    if (!program) {
        return program.error();
    }
    auto made = std::make_unique<Compiled>();
    made->program = std::move(*program);
    made->match.reset(pcre2_match_data_create_from_pattern(made->program->code.get(), nullptr));
    made->context.reset(pcre2_match_context_create(nullptr));
    if (!made->match || !made->context) {
        return fail("not enough memory for the pattern");
    }
    pcre2_set_match_limit(made->context.get(), maxPatternSteps);
    pcre2_set_heap_limit(made->context.get(), maxPatternMemory >> 8);
    pcre2_jit_stack_assign(made->context.get(), patternStackOfThread, nullptr);
    made->offsets = pcre2_get_ovector_pointer(made->match.get());
    return Pattern(std::move(made));
}

const std::vector<Pattern::Group>& Pattern::groups() const
{
    return m_compiled->program->groups;
}

bool Pattern::search(std::string_view text)
{
    auto& own = *m_compiled;
    if (text.size() > limits::lineBytes) {
        text = describe::utf8Prefix(text, limits::lineBytes);
    }
    own.subject = text.empty() ? "" : text.data();
    const auto search = own.program->isNative ? pcre2_jit_match : pcre2_match;
    const int found = search(own.program->code.get(), reinterpret_cast<PCRE2_SPTR>(own.subject),
                             text.size(), 0, 0, own.match.get(), own.context.get());
    own.abortedSearches += found < PCRE2_ERROR_NOMATCH ? 1 : 0;
    own.matched = static_cast<unsigned>(std::max(found, 0));
    return found > 0;
}

std::string_view Pattern::group(unsigned number) const
{
    const auto& own = *m_compiled;
    if (number >= own.matched) {
        return {};
    }
    const auto* ends = own.offsets + std::size_t{2} * number;
    return ends[0] == PCRE2_UNSET || ends[1] < ends[0]
        ? std::string_view()
        : std::string_view(own.subject + ends[0], ends[1] - ends[0]);
}

std::string_view Pattern::group(std::string_view name) const
{
    for (const auto& each : groups()) {
        if (each.name == name && group(each.number).data() != nullptr) {
            return group(each.number);
        }
    }
    return {};
}

std::size_t Pattern::abortedSearches() const
{
    return m_compiled->abortedSearches;
}

std::string Pattern::escape(std::string_view text)
{
    std::string pattern;
    for (const char letter : text) {
        if (letter == '\n' || letter == '\t') {
            pattern += letter == '\n' ? "\\n" : "\\t";
            continue;
        }
        if (std::string_view("\\^$.|?*+()[]{}").find(letter) != std::string_view::npos) {
            pattern += '\\';
        }
        pattern += letter;
    }
    return pattern;
}

} // namespace lightcone::real::logs
