#pragma once

#include <string>
#include <string_view>
#include <vector>

/// Keeps the passwords of a command line out of all output. An argument that does not need its
/// password loses it before a subcommand sees the argument. Other arguments, such as those of a
/// user's program, are redacted when printed.
namespace lightcone {

/// Masks the password in an argument: "postgresql://me:***@host", "host=a password=***". If the end
/// of a password is ambiguous, more is masked.
std::string withoutPassword(std::string_view word);

/// Like withoutPassword(), for an unrecognised argument. Also removes the value of a misspelled
/// flag.
std::string redactUnknownArgument(std::string_view word);

class PasswordRedactor
{
public:
    explicit PasswordRedactor(const std::vector<std::string>& arguments);

    [[nodiscard]] bool empty() const { return m_all.empty(); }

    /// Masks the passwords wherever the text repeats their argument, even if escaped or truncated.
    /// The same letters elsewhere stay, because masking every "postgres" would reveal that
    /// password.
    [[nodiscard]] std::string redact(std::string_view text) const;

private:
    struct Password
    {
        std::string lead; ///< the text right before the password in its argument
        std::string text;
    };

    std::vector<Password> m_all;
};

} // namespace lightcone
