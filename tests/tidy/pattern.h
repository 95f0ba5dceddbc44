#pragma once

#include <memory>
#include <string_view>

struct pcre2_real_code_8;

namespace lightcone::tidy {

/// A regular expression in the syntax of PCRE2. std::regex would take minutes to scan all sources.
class Pattern
{
public:
    explicit Pattern(std::string_view expression);

    [[nodiscard]] bool isFoundIn(std::string_view text) const;

private:
    std::shared_ptr<pcre2_real_code_8> m_code;
};

} // namespace lightcone::tidy
