import subprocess as sp,sys
L=[l for l in open(sys.argv[1]).read().split('\n') if l]
def run(p):
    b=f'psql -XAt -h 127.0.0.1 -p {p} -U massif'.split(); sp.run(b+['-d','massif','-c','drop database if exists odd','-c','create database odd'],capture_output=True)
    return sp.run(b+['-d','odd','-v','VERBOSITY=terse'],input="set statement_timeout='3s';\n"+''.join(f'\\echo @@\n{l}\n' for l in L),text=True,stdout=sp.PIPE,stderr=sp.STDOUT).stdout.split('@@\n')[1:]
for l,o,n in zip(L,run(27021),run(27001)):
    if o!=n and not('ERROR' in o and 'ERROR' in n and 'internal' not in n): print(l,'\n   old',repr(o[:110]),'\n   new',repr(n[:130]))
