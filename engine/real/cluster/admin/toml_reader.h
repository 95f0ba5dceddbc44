#pragma once

#include "engine/core/error.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads TOML strictly: the caller asks for each key by name, an unknown key is an error, and every
/// error has file, line and column.
namespace lightcone::real::cluster {

class TomlTable;

/// A value and its position in the file.
template <class T>
struct Located
{
    T value{};
    std::size_t line = 0;
    std::size_t column = 0;
};

class TomlFile
{
public:
    static Result<TomlFile> read(const std::string& path);
    static Result<TomlFile> parse(std::string_view text, const std::string& path);

    [[nodiscard]] TomlTable root() const;

    /// Resolves a path that appears in the file against the file's folder. `~/` is the user's home
    /// folder.
    [[nodiscard]] std::string pathOf(const std::string& relative) const;

private:
    friend class TomlTable;
    struct Impl;
    std::shared_ptr<const Impl> m_impl;
};

/// One table of a TOML file. Call rejectUnknownKeys() after reading all known keys.
class TomlTable
{
public:
    Result<std::optional<Located<std::string>>> text(std::string_view key);
    Result<std::optional<Located<bool>>> flag(std::string_view key);

    /// Returns any scalar value as the text that a user would write: 3, 0.5, true or a string.
    Result<std::optional<Located<std::string>>> scalarText(std::string_view key);

    /// Returns the table `[key]`, or an empty table if it is missing.
    Result<TomlTable> table(std::string_view key);

    /// Returns the array of tables `[[key]]`.
    Result<std::vector<TomlTable>> tables(std::string_view key);

    /// Returns all keys. Use this for tables whose keys are data.
    [[nodiscard]] std::vector<std::string> keys() const;

    /// Fails on the first key that was never asked for.
    [[nodiscard]] Result<void> rejectUnknownKeys() const;

    /// Returns an error located at the value, or at the table if no value is given.
    template <class T>
    [[nodiscard]] Error error(const Located<T>& at, std::string message) const
    {
        return errorAt(at.line, at.column, std::move(message));
    }
    [[nodiscard]] Error error(std::string message) const;

private:
    friend class TomlFile;
    struct Impl;

    [[nodiscard]] Error errorAt(std::size_t line, std::size_t column, std::string message) const;

    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
