#include "tests/tidy/pattern.h"

#include "engine/core/check.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

namespace lightcone::tidy {

Pattern::Pattern(std::string_view expression)
{
    int error = 0;
    PCRE2_SIZE offset = 0;
    m_code.reset(pcre2_compile(reinterpret_cast<PCRE2_SPTR>(expression.data()), expression.size(),
                               0, &error, &offset, nullptr),
                 pcre2_code_free);
    check(m_code != nullptr, "a valid regular expression");
    pcre2_jit_compile(m_code.get(), PCRE2_JIT_COMPLETE); // without it, matching is only slower
}

bool Pattern::isFoundIn(std::string_view text) const
{
    static const std::unique_ptr<pcre2_match_data, decltype(&pcre2_match_data_free)> match(
        pcre2_match_data_create(1, nullptr), pcre2_match_data_free);
    const int result = pcre2_match(m_code.get(), reinterpret_cast<PCRE2_SPTR>(text.data()),
                                   text.size(), 0, 0, match.get(), nullptr);
    check(result >= 0 || result == PCRE2_ERROR_NOMATCH, "a search that comes to its end");
    return result >= 0;
}

} // namespace lightcone::tidy
