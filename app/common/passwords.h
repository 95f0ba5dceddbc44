#pragma once

#include <string>
#include <string_view>
#include <vector>

/// Keeps the passwords of a command line out of all output. Words that have no use for one lose it
/// before a verb sees them. The others, such as a program's arguments, lose it when printed.
namespace lightcone {

/// "postgresql://me:***@host", "host=a password=***". Where the end of a password is in doubt, more
/// is hidden.
std::string withoutPassword(std::string_view word);

/// The same for a word that nobody knows. A misspelled flag loses its value too.
std::string redactUnknownArgument(std::string_view word);

class PasswordRedactor
{
public:
    explicit PasswordRedactor(const std::vector<std::string>& arguments);

    [[nodiscard]] bool empty() const { return m_all.empty(); }

    /// Hides them where the text repeats their word, also with escapes or cut short. The same
    /// letters elsewhere stay: hiding each "postgres" would tell that password.
    [[nodiscard]] std::string redact(std::string_view text) const;

private:
    struct Password
    {
        std::string lead; ///< what stands right before it
        std::string text;
    };

    std::vector<Password> m_all;
};

} // namespace lightcone
