#pragma once

#include "engine/core/error.h"

#include <dlfcn.h>
#include <map>
#include <optional>
#include <string>

namespace lightcone::real::systems::postgres {

/// The part of libpq's interface that is used. Each libpq from version 10 on has it.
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

    /// A PQconninfoOption. A list of them ends with one that has no keyword.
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

/// Loads libpq at the first call. Nothing links it, so everything else works without it.
bool hasLibpq();

/// It and the functions below need hasLibpq().
const Libpq& pq();

/// Of a text of libpq or a server, as UTF-8 of a limited length.
std::string firstLineOf(const char* text);

/// The parameters of a connection. For one that is missing, libpq asks the service file and then
/// the variable. For one that is empty, it does not.
using Keywords = std::map<std::string, std::string>;

/// Empty if it is missing.
std::string valueOf(const Keywords&, const std::string& keyword);

bool isSecret(const std::string& keyword);

/// What a URI or a text of keyword=value says. libpq's error is dropped, as it repeats the text.
std::optional<Keywords> parseKeywords(const std::string& text);

/// Each keyword that the environment may change, with the value that it has otherwise.
Keywords builtInKeywords();

/// Adds what the service file, the variables and libpq's defaults say, and dials no server. There
/// is a `dbname` only if one of them names it.
Result<Keywords> withDefaults(const Keywords&);

/// What an empty host stands for: usually the folder of the machine's sockets.
std::string defaultHost(Keywords);

/// A PGconn that begins to connect; nullptr without memory.
void* startSession(const Keywords&);

} // namespace lightcone::real::systems::postgres
