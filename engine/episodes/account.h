#pragma once

#include "engine/episodes/wording.h"

namespace lightcone::episodes {

/// An episode's words, with the role of each line. wordingOf() has the same as plain text.
struct Account
{
    struct Line
    {
        enum class Role : std::uint8_t {
            Cost, ///< what clients noticed
            Cause,
            Other,
        };

        std::string text;
        Role role = Role::Other;
        std::string remark{}; ///< "16 of them also count under the crash of s3."

        [[nodiscard]] std::string whole() const
        {
            return remark.empty() ? text : text + " " + remark;
        }
    };

    std::string title;
    std::vector<Line> lines{};
    describe::Tone tone = describe::Tone::Neutral;
};

Account accountOf(const Episode&, const trace::About&, const picture::Words&);

} // namespace lightcone::episodes
