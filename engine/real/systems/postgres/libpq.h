#pragma once

#include "engine/core/error.h"

#include <dlfcn.h>
#include <map>
#include <optional>
#include <string>

namespace lightcone::real::systems::postgres {

/// The part of libpq's interface that Lightcone uses. Every libpq since version 10 provides it.
struct Libpq
{
    template <class Function>
    struct Symbol
    {
        explicit Symbol(const char* name)
            : call(handle() != nullptr ? reinterpret_cast<Function*>(::dlsym(handle(), name))
                                       : nullptr)
        {
        }
        Function* call;
    };

    static void* handle()
    {
        static void* const library = ::dlopen("libpq.so.5", RTLD_NOW | RTLD_LOCAL);
        return library;
    }

    static constexpr int connectionBad = 1;
    static constexpr int pollingFailed = 0;
    static constexpr int pollingReading = 1;
    static constexpr int pollingOk = 3;
    static constexpr int commandOk = 1;
    static constexpr int tuplesOk = 2;
    static constexpr int inTransaction = 2;
    static constexpr int inFailedTransaction = 3;
    using Receiver = void(void*, const void*);

    /// A PQconninfoOption. A list of options ends with an option that has no keyword.
    struct Option
    {
        const char* keyword;
        const char* variable;
        const char* builtIn;
        const char* value;
        const char* label;
        const char* display; ///< "*" for a secret
        int width;
    };

    Symbol<Option*(const char*, char**)> parse{"PQconninfoParse"};
    Symbol<Option*(void*)> options{"PQconninfo"};
    Symbol<void(Option*)> freeOptions{"PQconninfoFree"};
    Symbol<char*(const void*)> host{"PQhost"};
    Symbol<char*(const void*)> password{"PQpass"};
    Symbol<void*(const char*)> connect{"PQconnectStart"};
    Symbol<int(void*)> connectPoll{"PQconnectPoll"};
    Symbol<void(void*)> finish{"PQfinish"};
    Symbol<int(const void*)> status{"PQstatus"};
    Symbol<int(const void*)> transactionStatus{"PQtransactionStatus"};
    Symbol<int(const void*)> socket{"PQsocket"};
    Symbol<char*(const void*)> errorMessage{"PQerrorMessage"};
    Symbol<Receiver*(void*, Receiver*, void*)> setNoticeReceiver{"PQsetNoticeReceiver"};
    Symbol<int(void*, int)> setNonblocking{"PQsetnonblocking"};
    Symbol<int(void*, const char*)> sendQuery{"PQsendQuery"};
    Symbol<int(void*)> flush{"PQflush"};
    Symbol<int(void*)> consumeInput{"PQconsumeInput"};
    Symbol<int(void*)> isBusy{"PQisBusy"};
    Symbol<void*(void*)> getResult{"PQgetResult"};
    Symbol<int(const void*)> resultStatus{"PQresultStatus"};
    Symbol<char*(const void*, int)> errorField{"PQresultErrorField"};
    Symbol<char*(void*)> commandStatus{"PQcmdStatus"};
    Symbol<int(const void*)> rows{"PQntuples"};
    Symbol<int(const void*)> columns{"PQnfields"};
    Symbol<char*(const void*, int, int)> value{"PQgetvalue"};
    Symbol<void(void*)> clear{"PQclear"};
};

/// Loads libpq on the first call, and returns true if it is available. Nothing links to libpq, so
/// all other features work without it.
bool hasLibpq();

/// This function and those below require hasLibpq().
const Libpq& pq();

/// Returns the first line of a text from libpq or a server, as UTF-8 of limited length.
std::string firstLineOf(const char* text);

/// The parameters of a connection. libpq looks up a missing parameter in the service file and then
/// in the environment. It does not look up a parameter that is present but empty.
using Keywords = std::map<std::string, std::string>;

/// Returns an empty string if the keyword is missing.
std::string valueOf(const Keywords&, const std::string& keyword);

bool isSecret(const std::string& keyword);

/// Parses a URI or a keyword=value string. libpq's error message is discarded, because it quotes
/// the text.
std::optional<Keywords> parseKeywords(const std::string& text);

/// Returns each keyword that the environment can change, with its built-in default.
Keywords builtInKeywords();

/// Adds the values from the service file, the environment and libpq's defaults, without connecting
/// to a server. The result has a `dbname` only if one of these sources names it.
Result<Keywords> withDefaults(const Keywords&);

/// Returns the host that an empty host stands for, which is usually the machine's socket folder.
std::string defaultHost(Keywords);

/// Returns a PGconn that has begun to connect, or nullptr if memory is exhausted.
void* startSession(const Keywords&);

} // namespace lightcone::real::systems::postgres
