#pragma once

#include "engine/core/ascii.h"

#include <array>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

/// Converts C++ identifiers to the names that users see.
namespace lightcone::describe {

/// Removes a member's prefix: m_term → term.
constexpr std::string_view withoutPrefix(std::string_view identifier)
{
    return identifier.starts_with("m_") ? identifier.substr(2) : identifier;
}

inline std::string memberName(std::string_view identifier)
{
    return std::string(withoutPrefix(identifier));
}

inline bool isMemberName(std::string_view identifier, std::string_view name)
{
    return withoutPrefix(identifier) == name;
}

/// Lowers the first letter: PreCandidate → preCandidate.
inline std::string enumeratorName(std::string_view identifier)
{
    std::string name(identifier);
    if (!name.empty()) {
        name.front() = ascii::toLower(name.front());
    }
    return name;
}

/// The data from which a type's name is built on demand.
struct TypeText
{
    std::string_view given{}; ///< an explicit name, for types that compilers spell differently
    const char* pretty = nullptr; ///< otherwise the compiler's signature that contains the name
    std::span<const TypeText* const> arguments{}; ///< template arguments; nullptr where isPolicy
};

std::string typeName(const TypeText&);

namespace detail {

/// Returns the compiler's signature of this function, which contains the name of T: "… prettyName()
/// [with T = a::b::Name]" or "… [T = a::b::Name]".
template <class T>
constexpr const char* prettyName()
{
    return __PRETTY_FUNCTION__;
}

template <class T>
constexpr std::string_view numberName()
{
    if constexpr (std::is_same_v<T, bool>) {
        return "Bool";
    } else if constexpr (std::is_floating_point_v<T>) {
        return "Real";
    } else if constexpr (std::is_integral_v<T>) {
        constexpr std::array<std::string_view, 4> whole{"Int8", "Int16", "Int32", "Int64"};
        constexpr std::array<std::string_view, 4> natural{"UInt8", "UInt16", "UInt32", "UInt64"};
        constexpr auto width = sizeof(T) == 8 ? 3 : sizeof(T) / 2;
        return std::is_signed_v<T> ? whole[width] : natural[width];
    } else {
        return {};
    }
}

/// The name of a type that compilers spell differently.
template <class T>
inline constexpr std::string_view givenName = numberName<T>();
template <>
inline constexpr std::string_view givenName<std::string> = "Text";

/// True for implicit template arguments, such as allocators, which type names leave out.
template <class T>
inline constexpr bool isPolicy = std::is_void_v<T>;
template <class T>
inline constexpr bool isPolicy<std::allocator<T>> = true;
template <class T>
inline constexpr bool isPolicy<std::less<T>> = true;

template <class T>
struct TextOf
{
    static constinit const TypeText value;
};

template <class T>
constexpr const TypeText* textUnlessPolicy()
{
    if constexpr (isPolicy<T>) {
        return nullptr;
    } else {
        return &TextOf<T>::value;
    }
}

template <class T>
struct Arguments
{
    static constexpr std::array<const TypeText*, 0> texts{};
};
template <template <class...> class Of, class... Ts>
struct Arguments<Of<Ts...>>
{
    static constexpr std::array<const TypeText*, sizeof...(Ts)> texts{textUnlessPolicy<Ts>()...};
};

template <class T>
constexpr TypeText textOf()
{
    if constexpr (!givenName<T>.empty()) {
        return {.given = givenName<T>};
    } else {
        return {.pretty = prettyName<T>(), .arguments = Arguments<T>::texts};
    }
}

template <class T>
constinit const TypeText TextOf<T>::value = textOf<T>();

} // namespace detail

/// Returns the unqualified name of a type, identical for all compilers: "AppendEntries",
/// "Page<Put>", "UInt64".
template <class T>
std::string typeName()
{
    return typeName(detail::TextOf<T>::value);
}

} // namespace lightcone::describe
